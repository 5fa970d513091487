# BIND on a shared volume: named runs where the leader is, and nowhere else. docs/elect.md tells about it.
apiVersion: v1
kind: ServiceAccount
metadata: {name: cold}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: cold}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [cold], verbs: [get, list, watch, patch]}
  # To make it anew if somebody deletes it. Without this line nobody leads then until this file is applied again.
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  # For the label. With --label none this line goes, and a Service cannot select the leader.
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: cold}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: cold}
subjects: [{kind: ServiceAccount, name: cold}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cold}
data:
  named.conf: |
    include "/etc/cold/update.key";
    options {
      pid-file none;
      session-keyfile none;
      listen-on port 10053 { any; };
      listen-on-v6 port 10053 { any; };
      recursion no;
      dnssec-validation no;
      flush-zones-on-shutdown yes;
      masterfile-style full; # or named overlooks some writes that fail, and leaves a hole in the file
    };
    controls {};
    # Not all types, nor all TTLs: named takes updates of SOA and CDS, and TTLs from 2^31, after which it cannot load the zone.
    zone "example.com" {
      type primary; file "example.com"; max-zone-ttl 2147483647;
      update-policy { grant update zonesub A AAAA CAA CNAME MX PTR SRV TXT; };
    };
  example.com: |
    $TTL 300
    @ IN SOA ns hostmaster 1 3600 600 604800 300
    @ IN NS ns
    ns IN A 192.0.2.53
  zones: |
    set -euo pipefail
    ulimit -c 0 # or each later term would copy it
    umask 002   # the next leader may be another user of the group
    volume=/var/lib/named
    # By a program that tells an error from an empty folder.
    look() {
      all=$(ls $volume)
      last=$(sed -En 's/^term-([0-9]+)$/\1/p' <<<"$all" | sort -n | tail -n 1)
    }
    # Checks the zones in this folder. The file of a zone has its name. A new one begins with what you have put on the
    # volume, or else into the ConfigMap.
    check() {
      find . \( -name '*.jnl' -o -name '*.jbk' \) -empty -delete # named was killed as it made it
      for zone in $(named-checkconf -l /etc/cold/named.conf | cut -d ' ' -f 1 | tr A-Z a-z | sed 's/[.]$//'); do
        [[ ! -e $zone && ! -e $zone.jnl ]] || continue
        if own=$(grep -Fx -e "$zone" -e "$zone.jnl" <<<"$all"); then
          for file in $own; do cat "$volume/$file" >"$file"; done
        elif [ -e "/etc/cold/$zone" ]; then
          cat "/etc/cold/$zone" >"$zone"
        fi
        if grep -His '^[^[:alnum:];]*[$]INCLUDE' "./$zone"; then
          echo "a zone begins with one file: if an included one changed, the journal would no longer fit" >&2
          exit 1
        fi
        # As named will write it: what $GENERATE makes is checked only then.
        if named-checkzone -q -i none -s full -o .first -- "$zone" "./$zone"; then mv .first "./$zone"; else rm -f .first; fi
      done
      named-checkconf -zj /etc/cold/named.conf
    }
  try: |
    # A pod keeps the files that it began with, and begins only if named runs with them: a mistake holds up the rollout,
    # and the pods that are there go on.
    . /mnt/wanted/zones
    find /mnt/kept /mnt/trial -mindepth 1 -delete
    cp /mnt/wanted/* /mnt/kept
    if grep -El --exclude=try '/mnt/(wanted|kept|trial)' /etc/cold/*; then
      echo "named finds the files of the ConfigMap in /etc/cold; only this trial has /mnt" >&2
      exit 1
    fi
    cd /mnt/trial
    elsewhere=$(named-checkconf -px /etc/cold/named.conf | tr -d '";' | while read -r word value _; do
      case $word in
        zone) zone=${value%.} ;;
        file) [[ -z ${zone:-} || ( $value = "${zone,,}" && ! $value =~ [.]j(nl|nw|bk)$|^tmp-[^.]{10}$ ) ]] || echo "$word $value" ;;
        journal | directory) echo "$word $value" ;;
      esac
    done)
    if [ -n "$elsewhere" ]; then
      echo "$elsewhere"
      echo "the files of a zone are NAME and NAME.jnl in the folder of the term, or its updates are left behind;" \
        "and no NAME looks like a journal, or a temporary file of named" >&2
      exit 1
    fi
    if named-checkconf -px /etc/cold/named.conf | tr -d '"' | grep -E '^\s*(dnssec-policy|inline-signing) ' | grep -Ev ' (none|no);'; then
      echo "this example signs no zones: a new leader could not check the signed files before it takes over" >&2
      exit 1
    fi
    look
    [ -z "$last" ] || cp -R "$volume/term-$last/." .
    check
    # At no address, or another port: after a restart of the node the Service may still lead here, and this copy is thrown away.
    umask 077
    named-checkconf -p /etc/cold/named.conf | sed -E '/^\//d; /^\s*listen-on/s/[{]$/{ !any;/' >.conf # without warnings
    named -g -p 10054 -c "$PWD/.conf" 2>.log &
    while kill -0 $! 2>/dev/null && ! grep -qs ' running$' .log; do sleep 0.2; done
    kill $! 2>/dev/null || true
    wait
    cat .log
    if ! grep -q ' running$' .log || grep -Eq 'not loaded due to errors|renaming file' .log; then exit 1; fi
    named-checkconf -zj /etc/cold/named.conf # it has written the journals into the files, and only there are records checked
    find . -mindepth 1 -delete
  start: |
    # Each leader works on a copy of its own, term-NUMBER, of the newest one. A node that was frozen may come back and
    # not know yet that it leads no more: whatever it writes then, in this script or in named, nobody reads.
    . /etc/cold/zones
    new=new-$ZONEKEEPER_TERM.$SRANDOM # a name that nobody makes again, even if the terms begin anew
    if ! timeout --foreground -s KILL 20 mkdir -p "$volume/$new/old"; then
      echo "the volume hangs or cannot be written here; another replica will try" >&2
      exit 1
    fi
    cd $volume
    look # after a change, so that no cache answers
    # Copies that were begun count, too: who stood still in one may yet finish it.
    others=$(sed -En "/^$new\$/d; /^(term-[0-9]+|new-[0-9]+[.0-9]*)\$/p" <<<"$all")
    begun=$(sed -E 's/^[a-z]+-([0-9]+).*/\1/' <<<"$others" | sort -n | tail -n 1)
    if [ "$ZONEKEEPER_TERM" -le "${begun:-0}" ]; then
      rm -r "$new"
      echo "this is term $ZONEKEEPER_TERM, and the volume has seen term $begun. If the Lease was made anew, each try counts one up." \
        "To skip them: kubectl patch lease cold --type=merge -p '{\"spec\": {\"leaseTransitions\": $begun}}'" >&2
      exit 1
    fi
    for old in $others; do
      [ "$old" = "term-$last" ] || mv "$old" "$new/old" || mv -T "$old" "left-$ZONEKEEPER_TERM-$old"
    done
    rm -rf "$new/old" || mv "$new/old" "left-$ZONEKEEPER_TERM" # what another user has put there
    # named was killed as it wrote a zone, or shortened a journal.
    [ -z "$last" ] || find "term-$last" \( -name 'tmp-??????????' ! -name '*.*' -o -name '*.jnw' \) -delete
    cd "$new"
    if [ -n "$last" ]; then
      cp -R "../term-$last/." .
      # A named that wakes up meanwhile writes zones and journals anew: an old one and a new one do not go together.
      if ! diff -rq --no-dereference "../term-$last" . >&2; then
        echo "term-$last was written to while it was copied; another replica will try" >&2
        exit 1
      fi
    fi
    check # with a zone that cannot be loaded this replica ends, and another one tries
    find . -exec sync {} +
    cd ..
    mv -T "$new" "term-$ZONEKEEPER_TERM"
    sync .
    cd "term-$ZONEKEEPER_TERM"
    # named goes on, and would keep the lead, without a zone that is beyond this pod's limits, and with a journal that
    # could not be written. That may even have an update that named has not.
    pass_log_on() {
      trap '' TERM INT QUIT
      local failed='[^ ]+[.]jnl: (create|open|read|seek|write|flush|fsync): |malformed transaction: |zone [^ ]+: not loaded due to'
      tee -p >(LC_ALL=C grep -Eqa "^[^ ]+ [^ ]+ ([a-z]+: )*($failed)" && kill -KILL $$) >&2
    }
    exec named -f -g -c /etc/cold/named.conf 2> >(pass_log_on)
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cold}
spec:
  replicas: 2
  selector: {matchLabels: {app: cold}}
  template:
    metadata: {labels: {app: cold}}
    spec:
      serviceAccountName: cold
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 10053, runAsGroup: 10053, fsGroup: 10053, fsGroupChangePolicy: OnRootMismatch}
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: cold}},
           matchLabelKeys: [pod-template-hash]}
      initContainers:
        - name: try
          image: registry.example/zonekeeper:0.1.0
          command: [bash, /mnt/wanted/try]
          resources:
            requests: {cpu: 10m, memory: 128Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/named, readOnly: true}
            - {name: config, mountPath: /etc/cold, readOnly: true}
            - {name: config, mountPath: /mnt/kept}
            - {name: wanted, mountPath: /mnt/wanted}
            - {name: trial, mountPath: /mnt/trial}
      containers:
        - name: named
          image: registry.example/zonekeeper:0.1.0
          args: [elect, --lease, cold, --only-with, app=cold, --unready-for, "10", --http, "8081", --, bash, /etc/cold/start]
          # A rollout goes on when it takes part.
          startupProbe: {httpGet: {path: /readyz/candidate, port: 8081}, periodSeconds: 1, failureThreshold: 1000000}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          resources:
            # No limit: after a crash BIND needs memory for every change of the last 15 minutes at once, or does not start.
            requests: {cpu: 250m, memory: 128Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            - {name: data, mountPath: /var/lib/named}
            - {name: config, mountPath: /etc/cold, readOnly: true}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: cold}}
        - {name: config, emptyDir: {medium: Memory}}
        - {name: trial, emptyDir: {}}
        - name: wanted
          projected: {defaultMode: 0440, sources: [configMap: {name: cold}, secret: {name: cold-key}]}
        # What a pod's service account has, for the container that needs it and no other.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3607}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
---
apiVersion: v1
kind: Service
metadata: {name: cold}
spec:
  selector: {app: cold, role: leader}
  ports:
    - {name: dns, port: 53, targetPort: 10053, protocol: UDP}
    - {name: dns-tcp, port: 53, targetPort: 10053, protocol: TCP}
---
# Last: deleted before their rights, replicas would make it again, and "kubectl replace --force" would wait in vain.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: cold}
