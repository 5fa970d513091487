{{- with .Values.cluster }}
{{- if .name }}
{{- $namespace := .namespace | default $.Release.Namespace }}
{{- if and $.Values.watchNamespaces (not (has $namespace $.Values.watchNamespaces)) }}
{{- fail (printf "cluster.namespace: expected one of watchNamespaces, found %s" $namespace) }}
{{- end }}
apiVersion: zonekeeper.dev/v1alpha1
kind: Bind9Cluster
metadata:
  name: {{ quote .name }}
  namespace: {{ quote $namespace }}
  annotations:
    # DNS goes on without the operator, and without this value.
    helm.sh/resource-policy: keep
spec:
  {{- toYaml (.spec | default dict) | nindent 2 }}
{{- end }}
{{- end }}
