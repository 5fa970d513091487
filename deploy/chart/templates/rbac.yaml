{{- /*
  All three stay when serviceAccount.existing is set, and when the release goes: pods that still run with the account
  would have no rights any more, and nobody could take a member that ends out of the in-sync set.
*/}}
{{- if not .Values.serviceAccount.existing }}
{{- $cluster := include "zonekeeper.cluster" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $cluster }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $cluster }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
rules:
  # Who leads. A list or watch of one name is allowed when it asks for metadata.name={{ $cluster }}.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [{{ $cluster }}]
    verbs: [get, list, watch, update, patch]
  # What is created has no name yet that a rule could be about.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  # What the cluster shall be, and its clients' keys: what is mounted, too, but without the kubelet's delay.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $cluster }}]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "zonekeeper.keysSecret" . }}]
    verbs: [list, watch]
  # What commands in a pod add to it: zones, rights and keys.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $cluster }}-added]
    verbs: [get, list, watch, update]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $cluster }}-added-keys]
    verbs: [get, list, watch, update]
  # Where the other members are.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
  # What a member shows of itself: labels and annotations.
  - apiGroups: [""]
    resources: [pods]
    resourceNames:
      {{- range $i := until (int .Values.primaries.replicas) }}
      - {{ $cluster }}-primary-{{ $i }}
      {{- end }}
      {{- range $i := until (int .Values.secondaries.replicas) }}
      - {{ $cluster }}-secondary-{{ $i }}
      {{- end }}
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $cluster }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" . | nindent 4 }}
  annotations:
    {{- include "zonekeeper.kept" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $cluster }}
subjects:
  - kind: ServiceAccount
    name: {{ $cluster }}
    namespace: {{ .Release.Namespace }}
{{- end }}
