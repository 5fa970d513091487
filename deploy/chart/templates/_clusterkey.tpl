{{/* The key statements of a file in BIND's syntax, one a line. */}}
{{- define "zonekeeper.keyLines" -}}
{{- range regexFindAll "\\bkey\\s+\"?[^\\s\"{]+\"?\\s*\\{[^}]*\\}\\s*;" . -1 }}
{{ regexReplaceAll "\\s+" . " " }}
{{- end }}
{{- end }}

{{/* The same of cluster.key in Secret .secret, as JSON. */}}
{{- define "zonekeeper.keysIn" -}}
{{- $secret := lookup "v1" "Secret" .root.Release.Namespace .secret -}}
{{- include "zonekeeper.keyLines" (dig "data" "cluster.key" "" $secret | b64dec) | splitList "\n" | compact | toJson -}}
{{- end }}

{{/* What a line of zonekeeper.keyLines calls its key. */}}
{{- define "zonekeeper.keyName" -}}
{{ regexReplaceAll "^key \"?([^ \"]+).*" . "${1}" }}
{{- end }}

{{/*
  What members sign with, as JSON: the content of cluster.key in the chart's Secret (file), and when an upgrade changed
  it last, in seconds since 1970 (changed).

  Members get it one after the other. Those that have it and those that do not understand each other if each have
  the first key of the others; what would lock them out is refused.
*/}}
{{- define "zonekeeper.clusterKeys" -}}
{{- $cluster := include "zonekeeper.cluster" . -}}
{{- $own := printf "%s-cluster-key" $cluster -}}
{{- $page := "docs/operations/changing-the-cluster-key.md" -}}
{{- $primaries := include "zonekeeper.primariesThere" . | fromJson -}}
{{- /* While no member runs any key will do. */}}
{{- $mounted := ternary (dig "secrets" "cluster-key" "" $primaries) "" $primaries.ready -}}
{{- $now := include "zonekeeper.keysIn" (dict "root" . "secret" ($mounted | default $own)) | fromJsonArray -}}
{{- if and $mounted (not $now) -}}
{{- fail (printf "clusterKey: Secret %s has no key any more, and none but the running members know it. Put it back first: %s" $mounted $page) -}}
{{- end -}}
{{- $next := list -}}
{{- $changed := "" -}}
{{- if .Values.clusterKey.existingSecret -}}
{{- $next = include "zonekeeper.keysIn" (dict "root" . "secret" .Values.clusterKey.existingSecret) | fromJsonArray -}}
{{- if and $mounted (not (and $next (has (first $next) $now) (has (first $now) $next))) -}}
{{- fail (printf "clusterKey.existingSecret: members have the key of Secret %s, and would not understand those with that of %s. Let cluster.key be the same in both, and change the key after that: %s" $mounted .Values.clusterKey.existingSecret $page) -}}
{{- end -}}
{{- else -}}
{{- $there := dict -}}
{{- $names := list -}}
{{- range $now -}}
{{- $names = append $names (include "zonekeeper.keyName" .) -}}
{{- $_ := set $there (include "zonekeeper.keyName" .) . -}}
{{- end -}}
{{- $wanted := .Values.clusterKey.names | default $names | default (list "zonekeeper-cluster") -}}
{{- range $wanted -}}
{{- if and (gt (len .) 62) (not (has . $names)) -}}
{{- fail (printf "clusterKey.names: expected at most 62 characters, found %s" .) -}}
{{- end -}}
{{- $next = append $next (index $there . | default (include "zonekeeper.keyLines" (include "zonekeeper.key" (dict "name" . "secret" (randBytes 32))) | trim)) -}}
{{- end -}}
{{- $changed = dig "metadata" "annotations" "zonekeeper.dev/key-changed" "" (lookup "v1" "Secret" .Release.Namespace $own) -}}
{{- if and $mounted (ne (toJson $next) (toJson $now)) -}}
{{- if not (has (first $wanted) $names) -}}
{{- fail (include "zonekeeper.keyStep" (dict "names" $names "wanted" $wanted "step" (append $names (first $wanted)) "page" $page)) -}}
{{- else if not (has (first $names) $wanted) -}}
{{- fail (include "zonekeeper.keyStep" (dict "names" $names "wanted" $wanted "step" (prepend (without $names (first $wanted)) (first $wanted)) "page" $page)) -}}
{{- end -}}
{{- $seconds := now | unixEpoch -}}
{{- $wait := sub 120 (sub (int64 $seconds) (int64 ($changed | default "0"))) | int -}}
{{- if gt $wait 0 -}}
{{- fail (printf "clusterKey.names: the keys were changed a moment ago, and it takes 2 minutes until all members have them. Try again in %d s" $wait) -}}
{{- end -}}
{{- $changed = $seconds -}}
{{- end -}}
{{- end -}}
{{- dict "file" (printf "%s\n" (join "\n" $next)) "changed" $changed | toJson -}}
{{- end }}

{{/* Why .wanted cannot follow on .names, and what can. */}}
{{- define "zonekeeper.keyStep" -}}
clusterKey.names: members have [{{ join ", " .names }}], and would not understand those with [{{ join ", " .wanted }}]. The next step is [{{ join ", " .step }}]: {{ .page }}
{{- end }}
