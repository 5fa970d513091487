{{/* Not the release's own name: a cluster may have that. */}}
{{- define "operator.name" -}}
{{ .Release.Name }}-operator
{{- end }}

{{- define "operator.selector" -}}
app.kubernetes.io/name: zonekeeper-operator
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "operator.labels" -}}
{{ include "operator.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end }}

{{- define "operator.image" -}}
{{ required "image.repository: expected where your registry has the image, such as registry.example.com/dns/zonekeeper" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* What it may do where its resources are. Members get rights from it, so it must have them itself. */}}
{{- define "operator.rules" -}}
# The resources, their status, and that they wait for it when they are deleted. Some Kubernetes let only those who may
# delete an object say whose it is.
- apiGroups: [zonekeeper.dev]
  resources: ["*"]
  verbs: [get, list, watch, create, update, patch, delete]
# Clusters and instances: what members read, and what they write themselves.
- apiGroups: [""]
  resources: [configmaps, secrets]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [serviceaccounts]
  verbs: [get, create, patch, delete]
- apiGroups: [apps]
  resources: [statefulsets, deployments]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, create, patch, delete]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings]
  verbs: [get, create, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch]
- apiGroups: [""]
  resources: [events]
  verbs: [create]
{{- end }}

{{/* NAMESPACE/NAME of the cluster that the values ask for; empty: none. */}}
{{- define "operator.firstCluster" -}}
{{- if (.Values.cluster).name -}}
{{ .Values.cluster.namespace | default .Release.Namespace }}/{{ .Values.cluster.name }}
{{- end -}}
{{- end }}
