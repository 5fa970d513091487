{{- include "zonekeeper.check" . }}
{{- $zones := list }}
{{- range .Values.zones }}
{{- $zones = append $zones (dict "name" .name "seed" (include "zonekeeper.seedKey" .name) "notify" (default list .notify)) }}
{{- end }}
{{- $keys := list }}
{{- range .Values.keys.clients }}
{{- $grants := list }}
{{- range .grants }}
{{- $grants = append $grants (dict "zone" .zone "rule" .rule) }}
{{- end }}
{{- $keys = append $keys (dict "name" .name "file" (printf "../keys/%s.key" .name) "grants" $grants "transfer" (default false .transfer)) }}
{{- end }}
{{- $file := dict "version" 1 "revision" .Release.Revision "name" (include "zonekeeper.cluster" .) "minInSync" (int .Values.minInSync) "primaries" (int .Values.primaries.replicas) "secondaries" (int .Values.secondaries.replicas) "zones" $zones "keys" $keys }}
{{- if .Values.timing }}
{{- $timing := dict }}
{{- range $name, $value := .Values.timing }}
{{- $_ := set $timing $name (int $value) }}
{{- end }}
{{- $_ := set $file "timing" $timing }}
{{- end }}
{{- with .Values.secondaries.options }}
{{- $_ := set $file "options" . }}
{{- end }}
# What the cluster shall be. Members follow it while they run, so no pod is restarted by a change; but for the timing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zonekeeper.cluster" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
data:
  cluster.json: |
    {{- toPrettyJson $file | nindent 4 }}
  {{- range .Values.zones }}
  {{ include "zonekeeper.seedKey" .name }}: |
    {{- .seed | default (include "zonekeeper.seed" (dict "root" $ "zone" .name)) | trim | nindent 4 }}
  {{- end }}
  # What zones begin with that "zonekeeper zone add" makes without a zone file.
  empty-zone: |
    {{- include "zonekeeper.seed" (dict "root" $ "zone" "") | trim | nindent 4 }}
---
# What "zonekeeper zone" and "zonekeeper key" have added in a pod. Never has data here: so Helm changes none of it, and
# "helm uninstall" leaves it, as it leaves the volumes with those zones.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zonekeeper.cluster" . }}-added
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
