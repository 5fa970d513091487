{{- /*
  Secrets are made once and kept: what is in the Secret already wins over a new one. "helm uninstall" leaves
  them, as it leaves the volumes: the same release finds its data and its clients' keys again.
*/}}
{{- $clusterKeys := include "zonekeeper.clusterKeys" . | fromJson }}
{{- if not .Values.clusterKey.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "zonekeeper.clusterKeySecret" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
    {{- with $clusterKeys.changed }}
    zonekeeper.dev/key-changed: {{ quote . }}
    {{- end }}
type: Opaque
data:
  cluster.key: {{ b64enc $clusterKeys.file }}
{{- end }}
---
# The keys that "zonekeeper key add" has made in a pod. Never has data here, as the ConfigMap that goes with it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "zonekeeper.cluster" . }}-added-keys
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
type: Opaque
{{- if not .Values.keys.existingSecret }}
---
{{- $name := include "zonekeeper.keysSecret" . }}
{{- $there := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- /* A key that was added by command and is in the values now keeps its secret: its clients have it. */}}
{{- $added := printf "%s-added" (include "zonekeeper.cluster" .) }}
{{- $addedKeys := (lookup "v1" "Secret" .Release.Namespace (printf "%s-keys" $added)).data | default dict }}
{{- $additions := index ((lookup "v1" "ConfigMap" .Release.Namespace $added).data | default dict) "additions.json" | default "{}" | fromJson }}
{{- range $additions.keys }}
{{- $file := printf "%s.key" .name }}
{{- if and .file (not (hasKey $there $file)) (hasKey $addedKeys (base .file)) }}
{{- $there = merge (dict $file (index $addedKeys (base .file))) $there }}
{{- end }}
{{- end }}
{{- /* So does one that a rollback has taken away. Before the first upgrade that Secret is of another installation. */}}
{{- $latest := printf "%s-latest" $name }}
{{- if gt .Release.Revision 2 }}
{{- $there = merge (dict) $there ((lookup "v1" "Secret" .Release.Namespace $latest).data | default dict) }}
{{- end }}
{{- $data := dict }}
{{- range .Values.keys.clients }}
{{- $file := printf "%s.key" .name }}
{{- $new := include "zonekeeper.key" (dict "name" .name "secret" (.secret | default (randBytes 32))) | b64enc }}
{{- $_ := set $data $file (ternary (index $there $file | default $new) $new (empty .secret)) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
type: Opaque
data:
  {{- toYaml $data | nindent 2 }}
{{- if .Release.IsUpgrade }}
---
# The same as the latest upgrade had them. It is a hook so that no rollback changes it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $latest }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
type: Opaque
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
{{- end }}
