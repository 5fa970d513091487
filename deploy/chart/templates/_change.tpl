{{/*
  What the cluster that is there would lose by these values. Only a Helm that asks the API server knows of it, as "helm
  upgrade" does: to "helm template", a dry run in the client and Argo CD every cluster is a new one.
*/}}
{{- define "zonekeeper.checkChange" -}}
{{- $cluster := include "zonekeeper.cluster" . -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- $there := index $labels "zonekeeper.dev/cluster" | default $cluster -}}
{{- $owner := index (.metadata.annotations | default dict) "meta.helm.sh/release-name" | default "" -}}
{{- $isOurs := and (eq $owner $.Release.Name) (regexMatch (printf "^%s-[0-9]" $.Chart.Name) (index $labels "helm.sh/chart" | default "")) -}}
{{- if and $isOurs (ne $there $cluster) -}}
{{- fail (printf "clusterName: this release has the cluster %s; %s would be another one, without its zones, and %s would be deleted" $there $cluster $there) -}}
{{- end -}}
{{- end -}}
{{- $configMap := lookup "v1" "ConfigMap" .Release.Namespace $cluster | default dict -}}
{{- $before := index ($configMap.data | default dict) "cluster.json" | default "{}" | fromJson -}}
{{- if and $before.zones $before.keys (not .Values.zones) (not .Values.keys.clients) -}}
{{- fail (printf "zones: the cluster has %d, and these values have neither zones nor keys. With --set alone Helm begins from the chart's own values: give yours again (--values), or use --reset-then-reuse-values. To take all away, take the zones first, and then the keys" (len $before.zones)) -}}
{{- end -}}
{{- $record := printf "sh.helm.release.v1.%s.v%d" .Release.Name (int $before.revision) -}}
{{- $hasFailed := lookup "v1" "Secret" .Release.Namespace $record | dig "metadata" "labels" "status" "" | eq "failed" -}}
{{- /* Of an upgrade that was interrupted people delete the record, and Helm gives its number again. */ -}}
{{- $isForgotten := ge (int $before.revision) (max 2 .Release.Revision | int) -}}
{{- range $what := list "zones" "keys" -}}
{{- $wanted := dict -}}
{{- range (ternary $.Values.zones $.Values.keys.clients (eq $what "zones")) -}}{{- $_ := set $wanted .name true -}}{{- end -}}
{{- $missing := list -}}
{{- range index $before $what -}}{{- if not (hasKey $wanted .name) -}}{{- $missing = append $missing .name -}}{{- end -}}{{- end -}}
{{- if and $missing (or $hasFailed $isForgotten) -}}
{{- fail (printf "%s: the cluster has %s, and these values take that away. Revision %d has failed or was interrupted, but is in force, and Helm reuses the values from before it: give yours again (--values). If it is meant, take that out after an upgrade that succeeds" $what (join ", " $missing) (int $before.revision)) -}}
{{- end -}}
{{- if and (gt (len $missing) 1) (gt (mul 2 (len $missing)) (len (index $before $what))) -}}
{{- fail (printf "%s: these values take %d of %d away at once: %s. A list in one values file replaces that of another, it does not add to it. If it is meant, take them out in steps" $what (len $missing) (len (index $before $what)) (join ", " $missing)) -}}
{{- end -}}
{{- end -}}
{{- include "zonekeeper.checkKeys" (dict "root" . "keys" $before.keys) -}}
{{- range $kind := list "primary" "secondary" -}}
{{- $set := lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-%s" $cluster $kind) -}}
{{- with $set.spec -}}
{{- include "zonekeeper.checkStorage" (dict "storage" $.Values.storage "claims" .volumeClaimTemplates) -}}
{{- if eq $kind "primary" -}}
{{- include "zonekeeper.checkPrimaries" (dict "root" $ "set" $set "minInSync" $before.minInSync) -}}
{{- end -}}
{{- else -}}
{{- if eq $kind "primary" -}}{{- include "zonekeeper.checkOrphans" $ -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
  The primaries that are there, as JSON: the names of their Secrets by volume (secrets), and whether one is ready (ready).
  While the storage is changed they have no StatefulSet, and their pods tell.
*/}}
{{- define "zonekeeper.primariesThere" -}}
{{- $cluster := include "zonekeeper.cluster" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-primary" $cluster) -}}
{{- $volumes := dig "spec" "template" "spec" "volumes" list $set -}}
{{- $isReady := not (empty (dig "status" "readyReplicas" 0 $set)) -}}
{{- if and (not $set) (lookup "v1" "ConfigMap" .Release.Namespace $cluster) -}}
{{- range $pod := (lookup "v1" "Pod" .Release.Namespace "").items -}}
{{- if and (not $isReady) (regexMatch (printf "^%s-primary-[0-9]+$" $cluster) .metadata.name) (not .metadata.deletionTimestamp) -}}
{{- $volumes = dig "spec" "volumes" list $pod -}}
{{- range dig "status" "conditions" list $pod -}}
{{- if and (eq .type "Ready") (eq .status "True") -}}{{- $isReady = true -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $secrets := dict -}}
{{- range $volumes -}}{{- $_ := set $secrets .name (dig "secret" "secretName" "" .) -}}{{- end -}}
{{- dict "secrets" $secrets "ready" $isReady | toJson -}}
{{- end }}

{{/* Keys that clients have are never made anew: .keys are those of the cluster file that is there. */}}
{{- define "zonekeeper.checkKeys" -}}
{{- $release := .root.Release -}}
{{- $values := .root.Values -}}
{{- $secret := include "zonekeeper.keysSecret" .root -}}
{{- $mounted := include "zonekeeper.primariesThere" .root | fromJson | dig "secrets" "keys" "" -}}
{{- $inUse := (lookup "v1" "Secret" $release.Namespace ($mounted | default $secret)).data | default dict -}}
{{- if $values.keys.existingSecret -}}
{{- $next := (lookup "v1" "Secret" $release.Namespace $secret).data | default dict -}}
{{- range .keys -}}
{{- if and $mounted (ne $mounted $secret) (not (hasKey $next (printf "%s.key" .name))) -}}
{{- fail (printf "keys.existingSecret: clients have the key %s of Secret %s, and it is not in %s. Put it there first" .name $mounted $secret) -}}
{{- end -}}
{{- $isKey := dict -}}
{{- $statement := printf "(?is)\\bkey\\s+\"?%s\\.?[\"\\s{].*\\bsecret\\b" (trimSuffix "." .name | regexQuoteMeta) -}}
{{- $file := printf "%s.key" .name -}}
{{- range $which, $data := dict "inUse" $inUse "next" $next -}}
{{- $_ := set $isKey $which (dig $file "" $data | b64dec | regexMatch $statement) -}}
{{- end -}}
{{- if and $isKey.inUse (not $isKey.next) -}}
{{- fail (printf "keys.existingSecret: %s of Secret %s has no key %s in BIND's syntax, and would lock its clients out. Take that of Secret %s as it is" $file $secret .name $mounted) -}}
{{- end -}}
{{- end -}}
{{- else -}}
{{- $there := (lookup "v1" "Secret" $release.Namespace $secret).data | default dict -}}
{{- $names := list -}}
{{- range .keys -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- range $values.keys.clients -}}
{{- $file := printf "%s.key" .name -}}
{{- if and (has .name $names) (not .secret) (hasKey $there $file) (hasKey $inUse $file) (ne (index $there $file) (index $inUse $file)) -}}
{{- fail (printf "keys.existingSecret: clients have the key %s of Secret %s, and %s has another of that name. Put theirs there first, or say its secret in the values (keys.clients: secret)" .name $mounted $secret) -}}
{{- end -}}
{{- if and (has .name $names) (not .secret) (not (hasKey $there (printf "%s.key" .name))) -}}
{{- fail (printf "keys.clients: clients have the key %s, and it is not in the Secret %s. A new one would lock them out. If it was deleted, bring it back as it was: helm -n %s rollback %s REVISION, with the one that helm -n %s history %s calls deployed. For a new one, or one from another Secret, say its secret in the values (keys.clients: secret)" .name $secret $release.Namespace $release.Name $release.Namespace $release.Name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Kubernetes would refuse it, too, but when half of the release is changed: .claims are those of a StatefulSet. */}}
{{- define "zonekeeper.checkStorage" -}}
{{- $there := dict "type" "emptyDir" -}}
{{- range .claims -}}
{{- $there = dict "type" "pvc" "size" .spec.resources.requests.storage "storageClassName" .spec.storageClassName -}}
{{- end -}}
{{- $storage := .storage -}}
{{- range $field := ternary (list "type" "size" "storageClassName") (list "type") (and (eq $there.type "pvc") (eq $storage.type "pvc")) -}}
{{- $is := index $there $field -}}
{{- $shall := index $storage $field -}}
{{- $isSame := eq (toString $is) (toString $shall) -}}
{{- if eq $field "size" -}}
{{- $isSame = eq (include "zonekeeper.bytes" $is) (include "zonekeeper.bytes" $shall) -}}
{{- end -}}
{{- if not $isSame -}}
{{- fail (printf "storage.%s: the cluster has %s, and no upgrade can change that. docs/kubernetes-storage.md says how to come to %s without losing data" $field (toJson $is) (toJson $shall)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* A quantity as a number: Kubernetes writes 1024Mi as 1Gi. */}}
{{- define "zonekeeper.bytes" -}}
{{- $unit := regexFind "[A-Za-z]*$" . -}}
{{- $bytes := dict "m" 0.001 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 -}}
{{ mulf (trimSuffix $unit . | float64) (index $bytes $unit) }}
{{- end }}

{{/* What would leave too few primaries for writes, or none with the data: .set and .minInSync are what is there. */}}
{{- define "zonekeeper.checkPrimaries" -}}
{{- $values := .root.Values -}}
{{- $cluster := include "zonekeeper.cluster" .root -}}
{{- $replicas := int $values.primaries.replicas -}}
{{- $required := int $values.minInSync -}}
{{- $there := int .set.spec.replicas -}}
{{- $isFewer := lt $replicas $there -}}
{{- $isStricter := gt (min $required $there) (int (.minInSync | default $required)) -}}
{{- $field := ternary "primaries.replicas" "minInSync" $isFewer -}}
{{- if or $isFewer $isStricter -}}
{{- /* Kubernetes takes those with the highest numbers away at once, whoever is in sync. */ -}}
{{- with lookup "coordination.k8s.io/v1" "Lease" .root.Release.Namespace $cluster -}}
{{- $inSync := dig "metadata" "annotations" "zonekeeper.dev/in-sync" "" . -}}
{{- $stay := 0 -}}
{{- range $i := until $replicas -}}
{{- if contains (printf "%s-primary-%d=" $cluster $i) $inSync -}}{{- $stay = add1 $stay -}}{{- end -}}
{{- end -}}
{{- if lt $stay (min $required $there) -}}
{{- fail (printf "%s: of the %d that would stay %d are in sync, and minInSync is %d. Wait until more are (zonekeeper.dev/in-sync of the Lease %s)" $field $replicas $stay $required $cluster) -}}
{{- end -}}
{{- end -}}
{{- /* A change that is stuck at the last pod goes on when that one is gone. Revisions do not tell: they are the same while one is taken back. */ -}}
{{- if and (le $replicas $required) (lt (dig "status" "updatedReplicas" 0 .set | int) (dig "status" "replicas" 0 .set | int)) -}}
{{- fail (printf "%s: pods are being replaced, and the next one would be needed for writes. Let that end first, or take it back (helm rollback)" $field) -}}
{{- end -}}
{{- end -}}
{{- $isReplaced := ne (dig "metadata" "annotations" "zonekeeper.dev/pod-hash" "" .set) (include "zonekeeper.podHash" .root) -}}
{{- if and $isReplaced (eq $replicas 1) (eq $values.storage.type "emptyDir") (lookup "coordination.k8s.io/v1" "Lease" .root.Release.Namespace $cluster) -}}
{{- fail "primaries.replicas: with emptyDir all data is in the pod of the only primary, and these values would replace it. Make it 2 or more for this upgrade" -}}
{{- end -}}
{{- if and $isReplaced (or $isFewer $isStricter) (le $replicas $required) -}}
{{- fail (printf "%s: these values leave no primary to spare, and they replace the pods: writes would stop for each, and for good if one does not start. Change the pods first, in an upgrade of its own" $field) -}}
{{- end -}}
{{- end }}

{{/* Primaries that run without a StatefulSet, as while the storage is changed: what a new one would do to them. */}}
{{- define "zonekeeper.checkOrphans" -}}
{{- $cluster := include "zonekeeper.cluster" . -}}
{{- $replicas := int .Values.primaries.replicas -}}
{{- $prefix := printf "%s-primary-" $cluster -}}
{{- $isEmptyDir := eq .Values.storage.type "emptyDir" -}}
{{- $running := 0 -}}
{{- $isVolatile := $isEmptyDir -}}
{{- if lookup "v1" "ConfigMap" .Release.Namespace $cluster -}}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items -}}
{{- if and (regexMatch (printf "^%s[0-9]+$" $prefix) .metadata.name) (not .metadata.deletionTimestamp) -}}
{{- $running = add1 $running -}}
{{- if ge (trimPrefix $prefix .metadata.name | atoi) $replicas -}}
{{- fail (printf "primaries.replicas: %s runs without a StatefulSet, and a new one would delete it. Leave the number as it was, and make it fewer in an upgrade of its own" .metadata.name) -}}
{{- end -}}
{{- range .spec.volumes -}}{{- if and (eq .name "data") (hasKey . "emptyDir") -}}{{- $isVolatile = true -}}{{- end -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- /* With volumes Kubernetes makes no pod beside one that has none. */ -}}
{{- if and (eq $running 1) $isVolatile (not (and $isEmptyDir (gt $replicas 1))) -}}
{{- fail "storage.type: one primary runs, and its data would go with its pod. Say emptyDir and 2 primaries or more, and go on when they are in sync" -}}
{{- end -}}
{{- end }}
