{{/* Reads values. */}}

{{/* (list NAME VALUE): a scalar as text. YAML has already turned 1.10 into 1.1, so fractions are refused. */}}
{{- define "highwater.text" -}}
{{- $value := index . 1 -}}
{{- if kindIs "float64" $value -}}
{{- if or (ne $value (floor $value)) (gt $value 1e15) -}}
{{- fail (printf "%s was read as the number %v, which may not be what you typed: put it in quotes" (first .) $value) -}}
{{- end -}}
{{- int64 $value -}}
{{- else if not (kindIs "invalid" $value) -}}
{{- $value -}}
{{- end -}}
{{- end }}

{{/* (list NAME MAP...): labels or annotations, whose values must be text. Later maps win, and null removes a key. */}}
{{- define "highwater.textMap" -}}
{{- $result := dict -}}
{{- range $map := rest . -}}
{{- range $key, $value := $map -}}
{{- if kindIs "invalid" $value -}}
{{- $_ := unset $result $key -}}
{{- else -}}
{{- $_ := set $result $key (include "highwater.text" (list (printf "%s %q" (first $) $key) $value)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $result -}}
{{- end }}

{{/*
(list DEFAULTS OVERRIDES): a deep merge in which false and 0 count. Null removes a key, and so does "",
because Helm drops a null in the values.yaml of a parent chart.
*/}}
{{- define "highwater.overlay" -}}
{{- $result := deepCopy (first .) -}}
{{- range $key, $value := index . 1 -}}
{{- if or (kindIs "invalid" $value) (eq (toString $value) "") -}}
{{- $_ := unset $result $key -}}
{{- else if and (kindIs "map" $value) (kindIs "map" (get $result $key)) -}}
{{- $_ := set $result $key (include "highwater.overlay" (list (get $result $key) $value) | fromYaml) -}}
{{- else -}}
{{- $_ := set $result $key $value -}}
{{- end -}}
{{- end -}}
{{- toYaml $result -}}
{{- end }}

{{/* (list NAME QUANTITY): a Kubernetes quantity in thousandths, rounded to a whole number. */}}
{{- define "highwater.millis" -}}
{{- $text := toString (index . 1) -}}
{{- $number := regexFind "^([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?" $text -}}
{{- $units := dict "m" 1e-3 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := get $units (trimPrefix $number $text) -}}
{{- if not (and $number $unit) -}}
{{- fail (printf "%s is %q, which is not a Kubernetes quantity such as 1.5Gi, 2G or, for CPU, 500m" (first .) $text) -}}
{{- end -}}
{{- round (mulf (float64 $number) $unit 1000) 0 | int64 -}}
{{- end }}

{{/* (list NAME QUANTITY): whole MiB. */}}
{{- define "highwater.mebibytes" -}}
{{- div (include "highwater.millis" . | int64) 1048576000 -}}
{{- end }}

{{/* A size setting of the application, in whole MiB; 0 for a placeholder, which only the pod can resolve. */}}
{{- define "highwater.settingMebibytes" -}}
{{- $text := toString . | upper | nospace | trimSuffix "B" | trimSuffix "I" -}}
{{- if regexMatch "^[0-9.]+(E\\+[0-9]+|[KMGT])?$" $text -}}
{{- include "highwater.mebibytes" (list "a size in config" (regexReplaceAll "([KMGT])$" $text "${1}i")) -}}
{{- else -}}
0
{{- end -}}
{{- end }}
