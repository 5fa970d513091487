{{- $cluster := include "zonekeeper.cluster" . }}
{{- range $label, $_ := .Values.podLabels }}
{{- if or (hasPrefix "zonekeeper.dev/" $label) (hasKey (include "zonekeeper.selector" $ | fromYaml) $label) }}
{{- fail (printf "podLabels: %s is Zonekeeper's own" $label) }}
{{- end }}
{{- end }}
{{- range $kind := list "primary" "secondary" }}
{{- $set := ternary $.Values.primaries $.Values.secondaries (eq $kind "primary") }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $cluster }}-{{ $kind }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" $ | nindent 4 }}
    zonekeeper.dev/kind: {{ $kind }}
  {{- if eq $kind "primary" }}
  annotations:
    zonekeeper.dev/pod-hash: {{ include "zonekeeper.podHash" $ | quote }}
  {{- end }}
spec:
  serviceName: {{ $cluster }}-{{ $kind }}
  replicas: {{ int $set.replicas }}
  # All at once: the members elect a leader among them, whoever is there first.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    # Must be said: without it a pod that is replaced while it is not ready is made of the old revision again, and
    # Kubernetes 1.37 replaces it for ever.
    rollingUpdate:
      partition: 0
  # Never for primaries: Kubernetes 1.37 replaces all at once that have not been ready for so long.
  minReadySeconds: {{ ternary 0 (int $.Values.minReadySeconds) (eq $kind "primary") }}
  selector:
    matchLabels:
      {{- include "zonekeeper.selector" $ | nindent 6 }}
      zonekeeper.dev/kind: {{ $kind }}
  template:
    {{- include "zonekeeper.pod" (set (omit $ "kind") "kind" $kind) | nindent 4 }}
  {{- if eq $.Values.storage.type "pvc" }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "zonekeeper.selector" $ | nindent 10 }}
          zonekeeper.dev/kind: {{ $kind }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- if not (kindIs "invalid" $.Values.storage.storageClassName) }}
        storageClassName: {{ $.Values.storage.storageClassName | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ $.Values.storage.size }}
  {{- end }}
{{- end }}
