# The image, for those with a container engine and a registry. Run at the top of the repository:
#
#   docker build -f deploy/image/Dockerfile -t registry.example/zonekeeper:0.1.0 .
#
# deploy/image/build makes the same file system without an engine, by the same steps.

ARG DEBIAN=debian:trixie-slim
ARG MAVEN=maven:3.10-eclipse-temurin-25

FROM ${DEBIAN} AS base
ARG MIRROR=http://deb.debian.org
COPY deploy/image/steps/install /install
RUN MIRROR=${MIRROR} /install && rm /install

FROM ${MAVEN} AS program
WORKDIR /source
COPY . .
RUN mkdir -p /root-of-image/usr/lib/zonekeeper /root-of-image/usr/lib/jvm /root-of-image/usr/bin \
 && dist=$(./zonekeeper --dist) \
 && cp -r "$dist/lib" /root-of-image/usr/lib/zonekeeper/lib \
 && cp "$dist/bom.json" /bom.json \
 && cp deploy/image/root/usr/bin/zonekeeper /root-of-image/usr/bin/zonekeeper \
 && cp scripts/elect scripts/secondary /root-of-image/usr/lib/zonekeeper/ \
 && chmod 755 /root-of-image/usr/bin/zonekeeper /root-of-image/usr/lib/zonekeeper/elect /root-of-image/usr/lib/zonekeeper/secondary \
 && deploy/image/steps/java "$JAVA_HOME" /root-of-image/usr/lib/zonekeeper/lib /root-of-image/usr/lib/jvm/java
# The bill of materials reads what Debian says of its packages, and the jars and the Java that were just made.
COPY --from=base /etc/debian_version /root-of-image/etc/debian_version
COPY --from=base /var/lib/dpkg/status /root-of-image/var/lib/dpkg/status
COPY --from=base /usr/share/doc /root-of-image/usr/share/doc
ARG SOURCE_DATE_EPOCH=1767225600
ARG VERSION=0.1.0-SNAPSHOT
RUN mkdir -p /root-of-image/usr/share/zonekeeper \
 && java -cp '/root-of-image/usr/lib/zonekeeper/lib/*' deploy/image/steps/Sbom.java /root-of-image /bom.json \
      "$VERSION" "$SOURCE_DATE_EPOCH" /root-of-image/usr/share/zonekeeper/sbom.cdx.json \
 && rm -rf /root-of-image/etc /root-of-image/var /root-of-image/usr/share/doc \
 && find /root-of-image -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +

# The cache holds for this Java at this place: it is made in the file system that it is for.
FROM base AS trained
COPY --from=program /root-of-image/ /
COPY deploy/image/steps/train scripts/prerequisites.sh scripts/training.sh /steps/
RUN /steps/train

# From scratch, so that what the steps removed is not carried along in a lower layer.
FROM scratch
COPY --from=base / /
COPY --from=base --chown=10053:10053 --chmod=750 /var/lib/named /var/lib/named
COPY --from=base --chown=10053:10053 --chmod=750 /run/zonekeeper /run/zonekeeper
COPY --from=trained /usr/lib/jvm /usr/lib/jvm
COPY --from=trained /usr/lib/zonekeeper /usr/lib/zonekeeper
COPY --from=trained /usr/share/zonekeeper /usr/share/zonekeeper
COPY --from=trained /usr/bin/zonekeeper /usr/bin/zonekeeper

ARG VERSION=0.1.0-SNAPSHOT
ARG SOURCE_URL=""
LABEL org.opencontainers.image.title="zonekeeper" \
      org.opencontainers.image.description="BIND 9, highly available for writes" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.source="${SOURCE_URL}"
ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8
WORKDIR /tmp
USER 10053:10053
EXPOSE 10053/udp 10053/tcp 1053/tcp 8053/tcp
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/bin/zonekeeper"]
CMD ["agent", "--kubernetes"]
