{{/* The template of a member's pod: .kind is primary or secondary, beside what every template has. */}}
{{- define "zonekeeper.pod" -}}
{{- $cluster := include "zonekeeper.cluster" . }}
{{- $kind := .kind }}
{{- $set := ternary .Values.primaries .Values.secondaries (eq $kind "primary") }}
{{- $annotations := deepCopy (default dict .Values.podAnnotations) }}
{{- /* Members read it when they start, so another one must replace them. */}}
{{- range $name, $value := .Values.timing }}
{{- $_ := set $annotations (printf "timing.zonekeeper.dev/%s" $name) (toString (int $value)) }}
{{- end -}}
metadata:
  labels:
    {{- include "zonekeeper.selector" $ | nindent 4 }}
    zonekeeper.dev/kind: {{ $kind }}
    {{- with $.Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  serviceAccountName: {{ include "zonekeeper.serviceAccount" $ }}
  automountServiceAccountToken: true
  enableServiceLinks: false
  terminationGracePeriodSeconds: {{ int $.Values.terminationGracePeriodSeconds }}
  {{- with $.Values.priorityClassName }}
  priorityClassName: {{ . }}
  {{- end }}
  {{- with $.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . }}
    {{- end }}
  {{- end }}
  {{- with $.Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $.Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  affinity:
    podAntiAffinity:
      {{- if and (eq $kind "primary") $.Values.primaries.onePerNode }}
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "zonekeeper.selector" $ | nindent 14 }}
              zonekeeper.dev/kind: {{ $kind }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                {{- include "zonekeeper.selector" $ | nindent 16 }}
                zonekeeper.dev/kind: {{ $kind }}
      {{- end }}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "zonekeeper.selector" $ | nindent 10 }}
          zonekeeper.dev/kind: {{ $kind }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10053
    runAsGroup: 10053
    fsGroup: 10053
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: zonekeeper
      image: {{ include "zonekeeper.image" $ }}
      imagePullPolicy: {{ $.Values.image.pullPolicy }}
      args: [agent, --kubernetes]
      env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: POD_IPS
          valueFrom:
            fieldRef:
              fieldPath: status.podIPs
        {{- with $.Values.keys.existingSecret }}
        - name: KEYS_SECRET
          value: {{ quote . }}
        {{- end }}
        {{- with int $.Values.stopDelaySeconds }}
        - name: STOP_DELAY_SECONDS
          value: {{ quote . }}
        {{- end }}
        {{- if eq $.Values.storage.type "emptyDir" }}
        # A LimitRange may give it one. Past it all members would be evicted, so zones stop growing before.
        - name: DISK_LIMIT_BYTES
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
              divisor: "1"
        {{- end }}
        - name: ZONEKEEPER_HEAP
          value: {{ int $.Values.heapMiB }}m
        {{- with $.Values.javaOptions }}
        - name: ZONEKEEPER_JAVA_OPTIONS
          value: {{ quote . }}
        {{- end }}
      ports:
        - name: dns-udp
          containerPort: 10053
          protocol: UDP
        - name: dns-tcp
          containerPort: 10053
          protocol: TCP
        - name: peer
          containerPort: 1053
          protocol: TCP
        - name: http
          containerPort: 8053
          protocol: TCP
      # named may have thousands of zones to read before it answers.
      startupProbe:
        httpGet:
          path: /livez
          port: http
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 300
      # Fails when the agent is broken beyond what it can mend; a named that died or hangs it mends itself.
      livenessProbe:
        httpGet:
          path: /livez
          port: http
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 3
      # Fails when named does not answer, and until the member has been in sync or, a secondary, caught up
      # after its start. A standby is ready: it takes updates and passes them on. Fails, too, as soon as the member
      # begins to end: kube-proxy goes on sending it the packets of UDP clients that it had until it is not ready.
      readinessProbe:
        httpGet:
          path: /readyz
          port: http
        periodSeconds: 1
        timeoutSeconds: 2
        failureThreshold: 2
      resources:
        {{- toYaml $set.resources | nindent 8 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: data
          mountPath: /var/lib/named
        - name: run
          mountPath: /run/zonekeeper
        - name: tmp
          mountPath: /tmp
        - name: cluster
          mountPath: /etc/zonekeeper/cluster
          readOnly: true
        - name: cluster-key
          mountPath: /etc/zonekeeper/cluster-key
          readOnly: true
        - name: keys
          mountPath: /etc/zonekeeper/keys
          readOnly: true
        - name: added
          mountPath: /etc/zonekeeper/added
          readOnly: true
        - name: added-keys
          mountPath: /etc/zonekeeper/added-keys
          readOnly: true
  volumes:
    {{- if eq $.Values.storage.type "emptyDir" }}
    # Without a limit: past it all members would be evicted, and their data be gone with them.
    - name: data
      emptyDir: {}
    {{- end }}
    - name: run
      emptyDir:
        medium: Memory
        sizeLimit: 16Mi
    - name: tmp
      emptyDir:
        sizeLimit: 64Mi
    # Who deletes what is optional must not keep pods from starting: members go by what they had before.
    - name: cluster
      configMap:
        name: {{ $cluster }}
        optional: true
    - name: cluster-key
      secret:
        secretName: {{ include "zonekeeper.clusterKeySecret" $ }}
        defaultMode: 0440
        items:
          - key: cluster.key
            path: cluster.key
    - name: keys
      secret:
        secretName: {{ include "zonekeeper.keysSecret" $ }}
        defaultMode: 0440
        {{- /* With emptyDir there is no before: a misspelt name would roll out, and lock all clients out. */}}
        optional: {{ not (and $.Values.keys.existingSecret (eq $.Values.storage.type "emptyDir")) }}
    - name: added
      configMap:
        name: {{ $cluster }}-added
        optional: true
    - name: added-keys
      secret:
        secretName: {{ $cluster }}-added-keys
        defaultMode: 0440
        optional: true
{{- end }}

{{/* Another one means that the primaries' pods are replaced. */}}
{{- define "zonekeeper.podHash" -}}
{{ include "zonekeeper.pod" (set (omit . "kind") "kind" "primary") | fromYaml | toJson | sha256sum | trunc 16 }}
{{- end }}
