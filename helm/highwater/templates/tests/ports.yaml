{{- $name := include "highwater.name" . -}}
# `helm test`: both Services reach a ready pod. On a TLS port it only connects.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  labels: {{- include "highwater.textMap" (list "label" .Values.commonLabels (include "highwater.testSelector" . | fromYaml)) | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  securityContext: {{- include "highwater.podSecurityContext" . | nindent 4 }}
  {{- with .Values.nodeSelector }}
  nodeSelector: {{- include "highwater.textMap" (list "nodeSelector" .) | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations: {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: test
      image: {{ include "highwater.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [bash, -ec]
      args:
        - |
          ask() {
            exec 3<>"/dev/tcp/$2/$3"
            if [ "$1" = HTTPS ]; then
              echo "$2:$3 accepts connections"
              return
            fi
            printf 'GET %s/readyz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n' "${4:-}" "$2" >&3
            read -r -t 10 _ status _ <&3
            echo "$2:$3 returns $status"
            [ "$status" = 200 ]
          }
          ask {{ include "highwater.operatorScheme" . }} {{ $name }}-operator 8081{{ with include "highwater.operatorPath" . }} {{ squote . }}{{ end }}
          ask {{ include "highwater.publicScheme" . }} {{ $name }} {{ .Values.service.port }}{{ with include "highwater.basePath" . }} {{ squote . }}{{ end }}
      resources:
        requests:
          cpu: 10m
          memory: 16Mi
        limits:
          memory: 64Mi
      securityContext: {{- include "highwater.securityContext" . | nindent 8 }}
