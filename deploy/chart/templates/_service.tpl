{{/* The annotations that the OpenStack cloud controller reads; nothing where a value is empty. */}}
{{- define "zonekeeper.openstack" -}}
{{- $names := dict
  "internal" "service.beta.kubernetes.io/openstack-internal-load-balancer"
  "keepFloatingIP" "loadbalancer.openstack.org/keep-floatingip"
  "class" "loadbalancer.openstack.org/class"
  "floatingNetworkId" "loadbalancer.openstack.org/floating-network-id"
  "floatingSubnetId" "loadbalancer.openstack.org/floating-subnet-id"
  "networkId" "loadbalancer.openstack.org/network-id"
  "subnetId" "loadbalancer.openstack.org/subnet-id"
  "portId" "loadbalancer.openstack.org/port-id"
  "loadBalancerId" "loadbalancer.openstack.org/load-balancer-id"
  "flavorId" "loadbalancer.openstack.org/flavor-id"
  "availabilityZone" "loadbalancer.openstack.org/availability-zone"
  "timeoutClientData" "loadbalancer.openstack.org/timeout-client-data"
  "timeoutMemberData" "loadbalancer.openstack.org/timeout-member-data" -}}
{{- $annotations := dict "loadbalancer.openstack.org/proxy-protocol" "false" -}}
{{- range $value, $annotation := $names -}}
{{- $set := index $ $value -}}
{{- if kindIs "bool" $set -}}
{{- $_ := set $annotations $annotation (toString $set) -}}
{{- else if $set -}}
{{- $_ := set $annotations $annotation (kindIs "string" $set | ternary $set (toString (int $set))) -}}
{{- end -}}
{{- end -}}
{{- $_ := set $annotations "loadbalancer.openstack.org/enable-health-monitor" (toString .healthMonitor.enabled) -}}
{{- if .healthMonitor.enabled -}}
{{- $_ := set $annotations "loadbalancer.openstack.org/health-monitor-delay" (toString (int .healthMonitor.delay)) -}}
{{- $_ := set $annotations "loadbalancer.openstack.org/health-monitor-timeout" (toString (int .healthMonitor.timeout)) -}}
{{- $_ := set $annotations "loadbalancer.openstack.org/health-monitor-max-retries" (toString (int .healthMonitor.maxRetries)) -}}
{{- end -}}
{{- toYaml $annotations -}}
{{- end }}

{{/*
  The kinds of address of a Service that clients may come to from .ranges, all if there are none. By a kind that
  none of the ranges is of kube-proxy would let everybody in, so the Service has no address of it.
*/}}
{{- define "zonekeeper.families" -}}
{{- $policy := .root.Values.ipFamilyPolicy -}}
{{- $families := .root.Values.ipFamilies -}}
{{- $ranges := dict -}}
{{- range .ranges -}}
{{- $_ := set $ranges (contains ":" . | ternary "IPv6" "IPv4") true -}}
{{- end -}}
{{- if eq (len $ranges) 1 -}}
{{- $policy = "SingleStack" -}}
{{- $families = keys $ranges -}}
{{- end -}}
ipFamilyPolicy: {{ $policy }}
{{- with $families }}
ipFamilies: [{{ join ", " . }}]
{{- end }}
{{- end }}

{{/* One Service for clients: .name, .kind of its members, .service as in the values, .type, .protocols. */}}
{{- define "zonekeeper.service" -}}
{{- $balanced := eq .type "LoadBalancer" -}}
{{- $annotations := deepCopy .service.annotations -}}
{{- if and $balanced .service.openstack.enabled -}}
{{- $annotations = merge $annotations (include "zonekeeper.openstack" .service.openstack | fromYaml) -}}
{{- end -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ .name }}
  namespace: {{ .root.Release.Namespace }}
  labels:
    {{- include "zonekeeper.labels" .root | nindent 4 }}
    zonekeeper.dev/kind: {{ .kind }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .type }}
  {{- include "zonekeeper.families" (dict "root" .root "ranges" (ternary .service.loadBalancerSourceRanges list $balanced)) | nindent 2 }}
  {{- /* A leader that works keeps the lead, also when its kubelet is silent and its pod passes for not ready. */}}
  {{- $toLeader := eq (default "any" .service.endpoint) "leader" }}
  publishNotReadyAddresses: {{ $toLeader }}
  selector:
    {{- include "zonekeeper.selector" .root | nindent 4 }}
    zonekeeper.dev/kind: {{ .kind }}
    {{- if $toLeader }}
    zonekeeper.dev/role: leader
    {{- end }}
  {{- if ne .type "ClusterIP" }}
  externalTrafficPolicy: {{ .service.externalTrafficPolicy }}
  {{- end }}
  {{- if $balanced }}
  {{- with .service.loadBalancerIP }}
  loadBalancerIP: {{ quote . }}
  {{- end }}
  {{- with .service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  ports:
    {{- $service := .service }}
    {{- $type := .type }}
    {{- range .protocols }}
    - name: dns-{{ lower . }}
      port: 53
      protocol: {{ . }}
      targetPort: dns-{{ lower . }}
      {{- if and $service.nodePort (ne $type "ClusterIP") }}
      nodePort: {{ int $service.nodePort }}
      {{- end }}
    {{- end }}
{{- end }}
