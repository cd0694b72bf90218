{{- define "highwater.appName" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{/* The name of the objects. 50 characters leave space for suffixes and the pods' revision label. */}}
{{- define "highwater.name" -}}
{{- $app := include "highwater.appName" . -}}
{{- $usual := contains $app .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $app) -}}
{{ .Values.fullnameOverride | default $usual | trunc 50 | trimSuffix "-" }}
{{- end }}

{{- define "highwater.selector" -}}
app.kubernetes.io/name: {{ include "highwater.appName" . | quote }}
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{/* The pod of `helm test` must not match the Service selector, or it would receive hooks. */}}
{{- define "highwater.testSelector" -}}
app.kubernetes.io/name: {{ include "highwater.appName" . }}-test
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{- define "highwater.labelValue" -}}
{{ regexReplaceAll "[^-._a-zA-Z0-9]" . "_" | trunc 63 | trimAll "-._" }}
{{- end }}

{{/* (list ROOT EXTRA): the labels of an object. */}}
{{- define "highwater.labelsWith" -}}
{{- $root := first . -}}
{{- $own := dict
  "app.kubernetes.io/version" (include "highwater.labelValue" $root.Chart.AppVersion)
  "app.kubernetes.io/managed-by" $root.Release.Service
  "helm.sh/chart" (include "highwater.labelValue" (printf "%s-%s" $root.Chart.Name $root.Chart.Version)) -}}
{{- include "highwater.textMap" (list "label" $root.Values.commonLabels $own (include "highwater.selector" $root | fromYaml) (index . 1)) -}}
{{- end }}

{{- define "highwater.labels" -}}
{{ include "highwater.labelsWith" (list . dict) }}
{{- end }}

{{- define "highwater.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (include "highwater.name" .) }}
{{- end }}

{{/*
Splits pod memory, in MiB: a quarter for the off-heap store cache, a reserve for JVM overhead
(200 to 300 MiB measured, more under load), and the rest for the heap.
*/}}
{{- define "highwater.memory" -}}
{{- $memory := include "highwater.podMemory" . -}}
{{- $key := eq $memory (toString .Values.memory) | ternary "memory" "memory in resources" -}}
{{- $all := include "highwater.mebibytes" (list $key $memory) | int -}}
{{- if lt $all 768 -}}
{{- fail (printf "%s is %s, and must be at least 768Mi" $key $memory) -}}
{{- end -}}
{{- $store := div $all 4 -}}
{{- $rest := add 256 (div $all 16) -}}
heap: {{ sub $all (add $store $rest) }}
store: {{ $store }}
{{- end }}

{{/*
JVM options. The image makes G1 the default collector at any memory limit, so that javaOptions can
still name another. G1 gives small heaps 1 MiB regions, and a body over half a region occupies whole
regions, so many large bodies would trigger full collections.
*/}}
{{- define "highwater.javaOptions" -}}
{{- $heap := (include "highwater.memory" . | fromYaml).heap | int -}}
{{- $regions := lt $heap 4096 | ternary "-XX:G1HeapRegionSize=2m " "" -}}
{{- printf "-Xmx%dm %s-XX:+ExitOnOutOfMemoryError %s" $heap $regions (.Values.javaOptions | default "") | trim -}}
{{- end }}

{{/*
(list MAP "a.b-c"): a setting's value, however its names are spelt or dotted; empty if it is not set.
For a group of settings, some text if any of them is set.
*/}}
{{- define "highwater.setting" -}}
{{- $wanted := replace "-" "" (last .) -}}
{{- $found := "" -}}
{{- range $key, $value := first . -}}
{{- $name := regexReplaceAll "[-_]" (lower $key) "" | replace "[" "." -}}
{{- if kindIs "invalid" $value -}}
{{- else if not (kindIs "map" $value) -}}
{{- if hasPrefix (print $wanted ".") (print $name ".") }}{{ $found = toString $value }}{{ end -}}
{{- else if hasPrefix (print $name ".") $wanted -}}
{{- $found = include "highwater.setting" (list $value (trimPrefix (print $name ".") $wanted)) | default $found -}}
{{- else if and $value (hasPrefix (print $wanted ".") (print $name ".")) -}}
{{- $found = $key -}}
{{- end -}}
{{- end -}}
{{- $found -}}
{{- end }}

{{/* Nests the dotted keys at the top of config, in place, as deep as the chart's settings go. The rest may be a logger's name. */}}
{{- define "highwater.nestConfig" -}}
{{- $config := .Values.config | default dict -}}
{{- range $key := keys $config | sortAlpha -}}
{{- if contains "." $key -}}
{{- $nested := get $config $key -}}
{{- range regexSplit "[.]" $key 3 | reverse }}{{ $nested = dict . $nested }}{{ end -}}
{{- $_ := mergeOverwrite (unset $config $key) $nested -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The path under which the operator port serves its routes; empty by default. */}}
{{- define "highwater.operatorPath" -}}
{{- include "highwater.setting" (list .Values.config "management.server.base-path") | trimSuffix "/" -}}
{{- end }}

{{/* Whether a port uses TLS. The operator port inherits the public port's settings unless it has its own. */}}
{{- define "highwater.publicScheme" -}}
{{- $ssl := include "highwater.setting" (list .Values.config "server.ssl") -}}
{{- if and $ssl (ne (include "highwater.setting" (list .Values.config "server.ssl.enabled")) "false") }}HTTPS{{ else }}HTTP{{ end -}}
{{- end }}

{{- define "highwater.operatorScheme" -}}
{{- if include "highwater.setting" (list .Values.config "management.server.ssl") -}}
{{- ne (include "highwater.setting" (list .Values.config "management.server.ssl.enabled")) "false" | ternary "HTTPS" "HTTP" -}}
{{- else -}}
{{- if eq (include "highwater.needsClientCertificate" .) "true" -}}
{{- fail "config.server.ssl.client-auth is need, which the operator port inherits, but probes have no client certificate: also set config.management.server.ssl, for example `enabled: false`" -}}
{{- end -}}
{{- include "highwater.publicScheme" . -}}
{{- end -}}
{{- end }}

{{/* A probe that names its own handler may well pass. */}}
{{- define "highwater.checkProbes" -}}
{{- if and (eq (include "highwater.operatorScheme" .) "HTTPS") (eq (lower (include "highwater.setting" (list .Values.config "management.server.ssl.client-auth"))) "need") -}}
{{- range $name := list "startupProbe" "livenessProbe" (eq (include "highwater.needsClientCertificate" .) "true" | ternary "readinessProbe" "") | compact -}}
{{- $probe := get $.Values $name | default dict -}}
{{- $port := ($probe.httpGet).port | default "operator" | toString -}}
{{- if and (not (or $probe.exec $probe.tcpSocket $probe.grpc)) (has $port (list "operator" "8081")) -}}
{{- fail (printf "config.management.server.ssl.client-auth is need, but probes have no client certificate: remove it, or give %s a handler of its own, such as tcpSocket" $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The path under which the public port serves its routes; empty by default. */}}
{{- define "highwater.basePath" -}}
{{- include "highwater.setting" (list .Values.config "server.servlet.context-path") | trimSuffix "/" -}}
{{- include "highwater.setting" (list .Values.config "spring.mvc.servlet.path") | trimSuffix "/" -}}
{{- end }}

{{- define "highwater.needsClientCertificate" -}}
{{- and (eq (include "highwater.publicScheme" .) "HTTPS") (eq (lower (include "highwater.setting" (list .Values.config "server.ssl.client-auth"))) "need") -}}
{{- end }}

{{/* Settings from `cluster` and `encryption`. */}}
{{- define "highwater.clusterConfig" -}}
{{- $cluster := .Values.cluster -}}
{{- $encryption := .Values.encryption -}}
{{- if $encryption.secret }}
encryption:
  keys:
    {{- range $encryption.keys }}
    - file:/etc/highwater/encryption/{{ . }}
    {{- end }}
{{- end }}
{{- if and .Values.storage.ephemeral (or (not $cluster.enabled) (ne (dig "highwater" "wal" "dual" (.Values.config | default dict)) "dual")) }}
{{- fail "storage.ephemeral needs cluster.enabled and wal: dual, or each pod's hooks would be lost with it" }}
{{- end }}
{{- range $kind := list "archive" "backup" }}
{{- $to := include "highwater.setting" (list $.Values.config (printf "highwater.%s.to" $kind)) }}
{{- if and (gt (int (include "highwater.replicas" $)) 1) (hasPrefix "s3:" $to) (not (contains "${" $to)) }}
{{- fail (printf "each pod needs its own config.highwater.%s.to: end it with /${POD_NAME}" $kind) }}
{{- end }}
{{- end }}
{{- if $cluster.enabled }}
{{- if not (or $encryption.secret (include "highwater.setting" (list .Values.config "highwater.encryption.keys") | trimAll "[]")) }}
{{- fail "cluster.enabled needs encryption.secret" }}
{{- end }}
{{- if eq (empty $cluster.url) (empty $cluster.urlKey) }}
{{- fail "cluster.enabled needs exactly one of cluster.url and cluster.urlKey" }}
{{- end }}
{{- if and $cluster.urlKey (not $cluster.secret) }}
{{- fail "cluster.urlKey needs cluster.secret" }}
{{- end }}
{{- /* A variable's name is no password. */}}
{{- $url := regexReplaceAll `:\$\{\w+\}(@)|password=\$\{\w+\}(&|$)` ($cluster.url | default "") "${1}" }}
{{- /* A password with an unescaped ? looks like a port that is not a number, or like a parameter with @ in its name. */}}
{{- $hasUnescaped := regexMatch `://[^/?@:[]*:([0-9]*[^0-9/?@,][^/?@]*)?[/?].*@` (regexReplaceAll `\$\{[^}]*\}` $url "0") }}
{{- if or $hasUnescaped (regexMatch "://[^?]*:[^?]*([?][^=]*)?@|password=" $url) }}
{{- fail "cluster.url would put a password in a ConfigMap: use cluster.secret" }}
{{- end }}
{{- /* The last pod leaves with wal: local and the cluster settings. */}}
wal: {{ dig "highwater" "wal" "dual" (.Values.config | default dict) }}
cluster:
  url: {{ $cluster.url | default (printf "file:/etc/highwater/database/%s" $cluster.urlKey) | quote }}
  {{- if .Values.storage.ephemeral }}
  ephemeral: true
  {{- end }}
  {{- with $cluster.username }}
  username: {{ quote . }}
  {{- end }}
  {{- if and $cluster.secret $cluster.url }}
  password: file:/etc/highwater/database/{{ $cluster.passwordKey | default "password" }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A value left empty must not turn a wait off. */}}
{{- define "highwater.shutdown" -}}
{{- $waits := dict "grace" 10 "attempts" 10 "preStop" 0 -}}
{{- range $name, $seconds := .Values.shutdown }}{{ $_ := set $waits $name $seconds }}{{ end -}}
{{- toYaml $waits -}}
{{- end }}

{{/* By how much highwater.intake.shutdown-timeout exceeds its default of 5 s; 0 for a placeholder. */}}
{{- define "highwater.extraIntakeSeconds" -}}
{{- $text := include "highwater.setting" (list .Values.config "highwater.intake.shutdown-timeout") | lower | nospace | replace "," "." -}}
{{- $units := dict "" 1 "ns" 0.000001 "us" 0.001 "ms" 1 "s" 1000 "m" 60000 "h" 3600000 -}}
{{- $millis := 0.0 -}}
{{- range $part := regexFindAll "[0-9]+(\\.[0-9]+)?[a-z]*" (contains "$" $text | ternary "" $text) -1 -}}
{{- $number := regexFind "^[0-9.]+" $part -}}
{{- $millis = addf $millis (mulf $number (get $units (trimPrefix $number $part) | default 0)) -}}
{{- end -}}
{{- max 0 (sub (divf $millis 1000 | ceil) 5) -}}
{{- end }}

{{/* application.yml: the chart's fixed settings override the user's, which override the pod defaults. */}}
{{- define "highwater.config" -}}
{{- include "highwater.nestConfig" . -}}
{{- $memory := include "highwater.memory" . | fromYaml -}}
{{- $shutdown := include "highwater.shutdown" . | fromYaml -}}
{{- $usual := dict
  "management" (dict "server" (dict "address" "0.0.0.0"))
  "highwater" (dict
    "store" (dict
      "memtables" (printf "%dMB" (div (int $memory.store) 2))
      "write-buffer" (printf "%dMB" (div (int $memory.store) 8)))) -}}
{{- $fixed := dict
  "server" (dict "port" 8080)
  "management" (dict "server" (dict "port" 8081))
  "highwater" (dict
    "data-dir" "/var/lib/highwater/data"
    "store" (dict "cache" (printf "%dMB" (int $memory.store)))
    "shutdown" (dict
      "grace" (printf "%ds" (int $shutdown.grace))
      "attempts" (printf "%ds" (int $shutdown.attempts)))) -}}
{{- $cluster := dict "highwater" (include "highwater.clusterConfig" . | fromYaml) -}}
{{- mergeOverwrite $usual (deepCopy (.Values.config | default dict)) $fixed $cluster | toYaml -}}
{{- end }}

{{/* The settings whose change restarts the pods. */}}
{{- define "highwater.restartConfig" -}}
{{- if .Values.reloadConfig -}}
{{- $config := include "highwater.config" . | fromYaml -}}
{{- range $key := keys $config.highwater -}}
{{- if regexMatch "^(sources|destinations|tenants|notifications|access[.]tokens)($|[.[])" $key }}{{ $_ := unset $config.highwater $key }}{{ end -}}
{{- end -}}
{{- $access := $config.highwater.access | default dict -}}
{{- range $key := keys $access -}}
{{- if regexMatch "^tokens($|[.[])" $key }}{{ $_ := unset $access $key }}{{ end -}}
{{- end -}}
{{- if not $access }}{{ $_ := unset $config.highwater "access" }}{{ end -}}
{{- toYaml $config -}}
{{- else -}}
{{- include "highwater.config" . -}}
{{- end -}}
{{- end }}

{{/* The Prometheus selector for this release. */}}
{{- define "highwater.series" -}}
namespace="{{ .Release.Namespace }}",service="{{ include "highwater.name" . }}-operator"
{{- end }}
