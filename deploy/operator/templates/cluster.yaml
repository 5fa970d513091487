{{- /* An upgrade goes by the annotation of the object that is there, and kubectl may have taken it off. */}}
{{- if .Release.IsUpgrade }}
{{- $operator := lookup "apps/v1" "Deployment" .Release.Namespace (include "operator.name" .) }}
{{- $before := dig "metadata" "annotations" "zonekeeper.dev/first-cluster" "" $operator }}
{{- if and $before (ne $before (include "operator.firstCluster" .)) }}
{{- $there := lookup "zonekeeper.dev/v1alpha1" "Bind9Cluster" (dir $before) (base $before) }}
{{- if and $there (ne (dig "metadata" "annotations" "helm.sh/resource-policy" "" $there) "keep") }}
{{- fail (printf "cluster.name: Helm would delete Bind9Cluster %s, and its pods; name it again, or first: kubectl -n %s annotate --overwrite bind9cluster %s helm.sh/resource-policy=keep" $before (dir $before) (base $before)) }}
{{- end }}
{{- end }}
{{- end }}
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
