{{/* Parts of the pod that values can override. */}}

{{- define "highwater.image" -}}
{{- $tag := include "highwater.text" (list "image.tag" .Values.image.tag) -}}
{{- .Values.image.repository -}}
{{- if or $tag (not .Values.image.digest) }}:{{ $tag | default .Chart.AppVersion | replace "+" "_" }}{{ end -}}
{{- with .Values.image.digest }}@{{ . }}{{ end -}}
{{- end }}

{{- define "highwater.podSecurityContext" -}}
{{- include "highwater.overlay" (list (dict
  "runAsNonRoot" true
  "runAsUser" 10001
  "runAsGroup" 10001
  "fsGroup" 10001
  "fsGroupChangePolicy" "OnRootMismatch"
  "seccompProfile" (dict "type" "RuntimeDefault")) .Values.podSecurityContext) -}}
{{- end }}

{{- define "highwater.securityContext" -}}
{{- include "highwater.overlay" (list (dict
  "allowPrivilegeEscalation" false
  "readOnlyRootFilesystem" true
  "capabilities" (dict "drop" (list "ALL"))) .Values.securityContext) -}}
{{- end }}

{{/* The memory that the heap and the store cache are sized from. */}}
{{- define "highwater.podMemory" -}}
{{- $request := ((.Values.resources).requests).memory -}}
{{- $memory := .Values.memory | default "1Gi" -}}
{{- $limits := (.Values.resources).limits | default dict -}}
{{- /* A lower request must not lower a limit that `memory` has raised. */ -}}
{{- $isLimited := (include "highwater.overlay" (list (dict "limits" (dict "memory" "kept")) .Values.resources) | fromYaml).limits | default dict | dig "memory" "" -}}
{{- if and $request $isLimited (ne (toString $memory) "1Gi") -}}
{{- if lt (include "highwater.mebibytes" (list "memory in resources" $request) | int) (include "highwater.mebibytes" (list "memory" $memory) | int) -}}
{{- $request = "" -}}
{{- end -}}
{{- end -}}
{{- coalesce $limits.memory $request $memory -}}
{{- end }}

{{- define "highwater.resources" -}}
{{- $memory := include "highwater.podMemory" . -}}
{{- $requests := dict "memory" $memory -}}
{{- if not (kindIs "invalid" .Values.cpu) -}}
{{- $cpu := include "highwater.millis" (list "cpu" .Values.cpu) | int64 -}}
{{- $limit := ((.Values.resources).limits).cpu -}}
{{- /* Kubernetes refuses a request above the limit. */ -}}
{{- $above := and $limit (gt $cpu (include "highwater.millis" (list "resources.limits.cpu" ($limit | default 0)) | int64)) -}}
{{- $_ := set $requests "cpu" (empty $above | ternary .Values.cpu $limit) -}}
{{- end -}}
{{- include "highwater.overlay" (list (dict "requests" $requests "limits" (dict "memory" $memory)) .Values.resources) -}}
{{- end }}

{{/*
A variable in `env` replaces the chart's own, because server-side apply refuses duplicate names.
Kubernetes expands only references to earlier variables, so JDK_JAVA_OPTIONS is expanded here, and a
POD_NAME that equals the chart's stays in front.
*/}}
{{- define "highwater.env" -}}
{{- $given := list -}}
{{- $names := list -}}
{{- range $variable := .Values.env -}}
{{- if hasKey $variable "value" -}}
{{- $value := include "highwater.text" (list (printf "env %v" $variable.name) $variable.value) -}}
{{- if eq (toString $variable.name) "JDK_JAVA_OPTIONS" -}}
{{- $value = replace "$(JDK_JAVA_OPTIONS)" (include "highwater.javaOptions" $) $value -}}
{{- end -}}
{{- $variable = set (deepCopy $variable) "value" $value -}}
{{- end -}}
{{- if not (and (eq (toString $variable.name) "POD_NAME") (eq (toString (($variable.valueFrom).fieldRef).fieldPath) "metadata.name")) -}}
{{- $given = append $given $variable -}}
{{- $names = append $names $variable.name -}}
{{- end -}}
{{- end -}}
{{- $own := list -}}
{{- range list
  (dict "name" "JDK_JAVA_OPTIONS" "value" (include "highwater.javaOptions" .))
  (dict "name" "POD_NAME" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.name"))) -}}
{{- if not (has .name $names) }}{{ $own = append $own . }}{{ end -}}
{{- end -}}
{{- concat $own $given | toYaml -}}
{{- end }}

{{/* (list PATH PORT SCHEME PERIOD TIMEOUT FAILURES OVERRIDES). A probe has one handler, so another replaces httpGet. */}}
{{- define "highwater.probe" -}}
{{- $overrides := index . 6 | default dict -}}
{{- $probe := dict "periodSeconds" (index . 3) "timeoutSeconds" (index . 4) "failureThreshold" (index . 5) -}}
{{- if not (or $overrides.exec $overrides.tcpSocket $overrides.grpc) -}}
{{- $_ := set $probe "httpGet" (dict "path" (index . 0) "port" (index . 1) "scheme" (index . 2)) -}}
{{- end -}}
{{- include "highwater.overlay" (list $probe $overrides) -}}
{{- end }}
