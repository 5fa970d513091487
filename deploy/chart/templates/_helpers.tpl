{{/* The cluster's name. */}}
{{- define "zonekeeper.cluster" -}}
{{ .Values.clusterName | default .Release.Name }}
{{- end }}

{{/* What pods are selected by; never changes, because selectors cannot. */}}
{{- define "zonekeeper.selector" -}}
app.kubernetes.io/name: zonekeeper
app.kubernetes.io/instance: {{ include "zonekeeper.cluster" . }}
zonekeeper.dev/cluster: {{ include "zonekeeper.cluster" . }}
{{- end }}

{{/* Labels of all objects but pods: the version in a pod's labels would restart it. */}}
{{- define "zonekeeper.labels" -}}
{{ include "zonekeeper.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end }}

{{/* Annotations of what outlives the release. A Kustomization of Flux does not know Helm's, nor does Argo CD when it prunes. */}}
{{- define "zonekeeper.kept" -}}
helm.sh/resource-policy: keep
kustomize.toolkit.fluxcd.io/prune: disabled
argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end }}

{{- define "zonekeeper.image" -}}
{{- $repository := required "image.repository: expected where your registry has the image, such as registry.example.com/dns/zonekeeper" .Values.image.repository -}}
{{- if .Values.image.digest -}}
{{ $repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end }}

{{- define "zonekeeper.serviceAccount" -}}
{{ .Values.serviceAccount.existing | default (include "zonekeeper.cluster" .) }}
{{- end }}

{{/* Not empty if members take it: they would do without the whole cluster file. The schema has seen to the form. */}}
{{- define "zonekeeper.isAddressAndPort" -}}
{{- $port := splitList ":" . | last | atoi -}}
{{- $host := regexReplaceAll ":[0-9]+$" . "" | lower -}}
{{- $octet := "(25[0-5]|2[0-4][0-9]|[01]?[0-9]?[0-9])" -}}
{{- $isV4 := regexMatch (printf "^%s(\\.%s){3}$" $octet $octet) $host -}}
{{- $v6 := regexReplaceAll (printf ":%s(\\.%s){3}$" $octet $octet) (trimAll "[]" $host) ":0:0" -}}
{{- $count := splitList ":" $v6 | compact | len -}}
{{- $groups := "[0-9a-f]{1,4}(:[0-9a-f]{1,4})*" -}}
{{- $isWhole := and (eq $count 8) (regexMatch (printf "^%s$" $groups) $v6) -}}
{{- $isShort := and (lt $count 8) (regexMatch (printf "^(%s)?::(%s)?$" $groups $groups) $v6) -}}
{{- $isMapped := regexMatch "^[0:]+ffff:[^:]*:[^:]*$" $v6 -}}
{{- if and (ge $port 1) (le $port 65535) (or $isV4 (and (or $isWhole $isShort) (not $isMapped))) -}}yes{{- end -}}
{{- end }}

{{- define "zonekeeper.keysSecret" -}}
{{ .Values.keys.existingSecret | default (printf "%s-keys" (include "zonekeeper.cluster" .)) }}
{{- end }}

{{- define "zonekeeper.clusterKeySecret" -}}
{{ .Values.clusterKey.existingSecret | default (printf "%s-cluster-key" (include "zonekeeper.cluster" .)) }}
{{- end }}

{{/* The key of the ConfigMap that a zone's seed has; RFC 2317 puts slashes into names. */}}
{{- define "zonekeeper.seedKey" -}}
{{ . | replace "/" "_" }}.zone
{{- end }}

{{/* What zone .zone begins with when the values have no seed of it; without .zone any zone: named ignores addresses that are not in it. */}}
{{- define "zonekeeper.seed" -}}
{{- $services := printf "%s-%%s.%s.svc.cluster.local" (include "zonekeeper.cluster" .root) .root.Release.Namespace -}}
{{- $servers := .root.Values.nameServers | default (list (dict "name" (printf $services "ro"))) -}}
{{- $primary := ternary (first $servers).name (printf $services "rw") (not (empty .root.Values.nameServers)) -}}
$TTL 300
@ IN SOA {{ $primary }}. hostmaster.{{ regexMatch "^[^_/]+$" (.zone | default "") | ternary .zone $primary }}. 1 3600 600 1209600 300
{{- range $servers }}
@ IN NS {{ .name }}.
{{- if or (not $.zone) (include "zonekeeper.isWithin" (dict "name" .name "zone" $.zone)) }}
{{- $name := .name }}
{{- range .addresses }}
{{ $name }}. IN {{ contains ":" . | ternary "AAAA" "A" }} {{ . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* "yes" when the domain .name is .zone or below it. */}}
{{- define "zonekeeper.isWithin" -}}
{{- if hasSuffix (printf ".%s" .zone) (printf ".%s" .name) }}yes{{ end -}}
{{- end }}

{{/* "yes" when UDP and TCP of the load balancer of Service .name need a Service each. */}}
{{- define "zonekeeper.split" -}}
{{- if eq .service.type "LoadBalancer" -}}
  {{- if eq .service.protocols "split" -}}
yes
  {{- else if eq .service.protocols "auto" -}}
    {{- if lookup "v1" "Service" .root.Release.Namespace (printf "%s-udp" .name) -}}
yes
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* A statement of a TSIG key in BIND's syntax. */}}
{{- define "zonekeeper.key" -}}
key "{{ .name }}" {
	algorithm hmac-sha256;
	secret "{{ .secret }}";
};
{{ end }}

{{/* What a schema cannot compare. Each message begins with the value it is about. */}}
{{- define "zonekeeper.check" -}}
{{- $cluster := include "zonekeeper.cluster" . -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,40}[a-z0-9])?$" $cluster) -}}
{{- fail (printf "clusterName: expected at most 42 lower-case letters, digits and hyphens that begin with a letter, found %q; without clusterName it is the release's name" $cluster) -}}
{{- end -}}
{{- include "zonekeeper.checkChange" . -}}
{{- $primaries := int .Values.primaries.replicas -}}
{{- if gt (int .Values.minInSync) $primaries -}}
{{- fail (printf "minInSync: expected 1 to %d, the number of primaries (primaries.replicas), found %d" $primaries (int .Values.minInSync)) -}}
{{- end -}}
{{- $zones := dict -}}
{{- $seeds := dict -}}
{{- range .Values.zones -}}
{{- if hasKey $zones .name -}}
{{- fail (printf "zones: %s is there twice" .name) -}}
{{- end -}}
{{- $_ := set $zones .name true -}}
{{- $seed := include "zonekeeper.seedKey" .name -}}
{{- if hasKey $seeds $seed -}}
{{- fail (printf "zones: %s and another zone would both have the seed %s" .name $seed) -}}
{{- end -}}
{{- $_ := set $seeds $seed true -}}
{{- $zone := . -}}
{{- range .notify -}}
{{- if not (include "zonekeeper.isAddressAndPort" .) -}}
{{- fail (printf "zones: notify of %s: expected an address and a port, such as 192.0.2.53:53 or [2001:db8::53]:53, found %s" $zone.name .) -}}
{{- end -}}
{{- end -}}
{{- range $.Values.nameServers -}}
{{- if and (not $zone.seed) (not .addresses) (include "zonekeeper.isWithin" (dict "name" .name "zone" $zone.name)) -}}
{{- fail (printf "nameServers: %s is in zone %s and has no addresses, so nobody would find it" .name $zone.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $heap := add 96 (div (len .Values.zones) 64) -}}
{{- if lt (int .Values.heapMiB) (int $heap) -}}
{{- fail (printf "heapMiB: expected at least %d for %d zones, found %d" $heap (len .Values.zones) (int .Values.heapMiB)) -}}
{{- end -}}
{{- $keys := dict -}}
{{- range $key := .Values.keys.clients -}}
{{- if hasKey $keys $key.name -}}
{{- fail (printf "keys.clients: %s is there twice" $key.name) -}}
{{- end -}}
{{- if regexMatch "\\.\\.|[^.]{64}" $key.name -}}
{{- fail (printf "keys.clients: expected a domain name, with 1 to 63 characters between its dots, found %s" $key.name) -}}
{{- end -}}
{{- if eq $key.name "zonekeeper-rndc" -}}
{{- fail "keys.clients: zonekeeper-rndc is the name of the key between an agent and its named" -}}
{{- end -}}
{{- $_ := set $keys $key.name true -}}
{{- range $key.grants -}}
{{- if not (hasKey $zones .zone) -}}
{{- fail (printf "keys.clients: %s is granted zone %s, which is not among the zones" $key.name .zone) -}}
{{- end -}}
{{- end -}}
{{- if and $key.secret $.Values.keys.existingSecret -}}
{{- fail (printf "keys.clients: %s has a secret here, but keys.existingSecret says that it is in %s" $key.name $.Values.keys.existingSecret) -}}
{{- end -}}
{{- end -}}
{{- range (index ((lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-added" $cluster)).data | default dict) "additions.json" | default "{}" | fromJson).keys -}}
{{- $_ := set $keys .name true -}}
{{- end -}}
{{- range .Values.clusterKey.names -}}
{{- if regexMatch "\\.\\.|[^.]{64}" . -}}
{{- fail (printf "clusterKey.names: expected a domain name, with 1 to 63 characters between its dots, found %s" .) -}}
{{- end -}}
{{- if eq . "zonekeeper-rndc" -}}
{{- fail "clusterKey.names: zonekeeper-rndc is the name of the key between an agent and its named" -}}
{{- end -}}
{{- if hasKey $keys . -}}
{{- fail (printf "clusterKey.names: %s is the name of a client's key" .) -}}
{{- end -}}
{{- end -}}
{{- $timing := .Values.timing -}}
{{- $lease := int (default 5000 $timing.leaseMillis) -}}
{{- $renew := int (default 1000 $timing.renewMillis) -}}
{{- if ge $renew $lease -}}
{{- fail (printf "timing.renewMillis: expected less than timing.leaseMillis, which is %d, found %d" $lease $renew) -}}
{{- end -}}
{{- $silence := mul (default 250 $timing.heartbeatMillis) (default 3 $timing.heartbeatsMissed) -}}
{{- if gt (int $silence) $lease -}}
{{- fail (printf "timing.heartbeatMillis: expected that heartbeatMillis x heartbeatsMissed is at most leaseMillis, which is %d, found %d" $lease (int $silence)) -}}
{{- end -}}
{{- $grace := add .Values.stopDelaySeconds 17 -}}
{{- if lt (int .Values.terminationGracePeriodSeconds) (int $grace) -}}
{{- fail (printf "terminationGracePeriodSeconds: expected at least %d, stopDelaySeconds and 17 to stop in order, found %d" $grace (int .Values.terminationGracePeriodSeconds)) -}}
{{- end -}}
{{- range $name := list "rw" "ro" -}}
{{- $service := index $.Values $name -}}
{{- if include "zonekeeper.split" (dict "root" $ "service" $service "name" (printf "%s-%s" $cluster $name)) -}}
{{- if and $service.openstack.enabled (not $service.openstack.loadBalancerId) -}}
{{- fail (printf "%s.openstack.loadBalancerId: expected the id of a load balancer, because UDP and TCP need a Service each here (%s.protocols) and share it" $name $name) -}}
{{- else if not (or $service.openstack.enabled $service.loadBalancerIP $service.annotations) -}}
{{- fail (printf "%s.loadBalancerIP: expected an address, or %s.annotations that give one, because UDP and TCP need a Service each here (%s.protocols) and share it" $name $name $name) -}}
{{- end -}}
{{- end -}}
{{- if and $service.openstack.enabled (le (int $service.openstack.healthMonitor.delay) (int $service.openstack.healthMonitor.timeout)) -}}
{{- fail (printf "%s.openstack.healthMonitor.timeout: expected less than the delay, which is %d, found %d" $name (int $service.openstack.healthMonitor.delay) (int $service.openstack.healthMonitor.timeout)) -}}
{{- end -}}
{{- if and $service.nodePort (eq $service.type "ClusterIP") -}}
{{- fail (printf "%s.nodePort: expected nothing, or %s.type NodePort or LoadBalancer" $name $name) -}}
{{- end -}}
{{- end -}}
{{- end }}
