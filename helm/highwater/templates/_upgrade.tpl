{{/*
Compares the values with the installed StatefulSet. `helm template`, and tools that use it, cannot
look it up: they get the defaults and no checks.
*/}}

{{- define "highwater.installed" -}}
{{- if .Release.IsUpgrade -}}
{{- (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "highwater.name" .)).spec | default dict | toYaml -}}
{{- end -}}
{{- end }}

{{- define "highwater.installedSize" -}}
{{- with (include "highwater.installed" . | fromYaml).volumeClaimTemplates -}}
{{- (first .).spec.resources.requests.storage -}}
{{- end -}}
{{- end }}

{{/* Scaling in strands a backlog, so it happens only on request. */}}
{{- define "highwater.replicas" -}}
{{- if kindIs "invalid" .Values.replicas -}}
{{- dig "replicas" 1 (include "highwater.installed" . | fromYaml) | int -}}
{{- else -}}
{{- int .Values.replicas -}}
{{- end -}}
{{- end }}

{{- define "highwater.storageSize" -}}
{{- .Values.storage.size | default (include "highwater.installedSize" .) | default "20Gi" -}}
{{- end }}

{{/* The MiB of a volume that hooks cannot use. */}}
{{- define "highwater.storageReserve" -}}
{{- include "highwater.nestConfig" . -}}
{{- $sum := 0 -}}
{{- range $name, $usual := dict "min-free" "512MB" "ballast" "192MB" "max-wal" "128MB" -}}
{{- $size := include "highwater.setting" (list $.Values.config (print "highwater.store." $name)) | default $usual -}}
{{- $sum = add $sum (include "highwater.settingMebibytes" $size) -}}
{{- end -}}
{{- $sum -}}
{{- end }}

{{/* An installed volume is exempt: its provisioner may have rounded it up, and an upgrade cannot change it. */}}
{{- define "highwater.checkStorage" -}}
{{- $size := include "highwater.storageSize" . -}}
{{- $reserve := include "highwater.storageReserve" . | int64 -}}
{{- if and (le (include "highwater.mebibytes" (list "storage.size" $size) | int64) $reserve) (not (include "highwater.installedSize" .)) (not .Values.storage.ephemeral) -}}
{{- fail (printf "storage.size is %s, but the store reserves %dMi (min-free, ballast and max-wal), which leaves no space for hooks: use 2Gi or more" $size $reserve) -}}
{{- end -}}
{{- end }}

{{/* Kubernetes would refuse these changes halfway through the upgrade, or start pods on empty volumes. */}}
{{- define "highwater.checkUpgrade" -}}
{{- $name := include "highwater.name" . -}}
{{- with include "highwater.installed" . | fromYaml -}}
{{- if ne (empty .volumeClaimTemplates) (not (empty $.Values.storage.ephemeral)) -}}
{{- fail (printf "storage.ephemeral must stay %t, because an upgrade cannot add or remove the volumes of StatefulSet %s: see docs/guides/ephemeral-clusters.md" (empty .volumeClaimTemplates) $name) -}}
{{- end -}}
{{- if .volumeClaimTemplates -}}
{{- $claim := (first .volumeClaimTemplates).spec -}}
{{- $was := $claim.resources.requests.storage -}}
{{- $size := include "highwater.storageSize" $ -}}
{{- if ne (include "highwater.millis" (list "storage.size" $size)) (include "highwater.millis" (list "the installed size" $was)) -}}
{{- fail (printf "storage.size is %s, but StatefulSet %s has %s, which an upgrade cannot change: set it to %s, or follow \"Enlarging a volume\" in docs/guides/kubernetes.md" $size $name $was $was) -}}
{{- end -}}
{{- if ne ($.Values.storage.className | default "") ($claim.storageClassName | default "") -}}
{{- fail (printf "storage.className must stay %q, because an upgrade cannot change it in StatefulSet %s" ($claim.storageClassName | default "") $name) -}}
{{- end -}}
{{- end -}}
{{- $label := get .selector.matchLabels "app.kubernetes.io/name" -}}
{{- if ne $label (include "highwater.appName" $) -}}
{{- fail (printf "nameOverride must stay %q, because an upgrade cannot change the selector of StatefulSet %s" $label $name) -}}
{{- end -}}
{{- else -}}
{{- if .Release.IsUpgrade -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (regexMatch (printf "^%s-v?[0-9]" $.Chart.Name) (get $labels "helm.sh/chart")) -}}
{{- fail (printf "renaming StatefulSet %s to %s would leave its hooks behind on the old volumes: restore nameOverride and fullnameOverride" .metadata.name $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}
