{{- include "highwater.checkUpgrade" . -}}
{{- include "highwater.checkStorage" . -}}
{{- include "highwater.checkProbes" . -}}
{{- $name := include "highwater.name" . -}}
{{- $operatorScheme := include "highwater.operatorScheme" . -}}
{{- $operatorPath := include "highwater.operatorPath" . -}}
{{- $shutdown := include "highwater.shutdown" . | fromYaml -}}
{{- $secrets := dict "database" .Values.cluster.secret "encryption" .Values.encryption.secret -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "highwater.labels" . | nindent 4 }}
spec:
  replicas: {{ include "highwater.replicas" . }}
  serviceName: {{ $name }}-pods
  # Pods never connect to each other, so they start in parallel.
  podManagementPolicy: Parallel
  # A volume may hold acknowledged hooks that are not yet delivered.
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Retain
    whenDeleted: Retain
  selector:
    matchLabels: {{- include "highwater.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "highwater.textMap" (list "label" .Values.commonLabels .Values.podLabels (include "highwater.selector" . | fromYaml)) | nindent 8 }}
      annotations:
        # Restarts the pods when settings change that they do not reload.
        {{- $checksum := dict "checksum/config" (include "highwater.restartConfig" . | sha256sum) }}
        {{- include "highwater.textMap" (list "podAnnotations" $checksum .Values.podAnnotations) | nindent 8 }}
    spec:
      serviceAccountName: {{ include "highwater.serviceAccount" . | quote }}
      automountServiceAccountToken: false
      # Service link variables could be mistaken for settings.
      enableServiceLinks: false
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      # The configured waits, plus 30 s for requests waiting on the disk and 10 s to close the store.
      terminationGracePeriodSeconds: {{ add $shutdown.preStop $shutdown.grace $shutdown.attempts (include "highwater.extraIntakeSeconds" .) 40 }}
      securityContext: {{- include "highwater.podSecurityContext" . | nindent 8 }}
      {{- with .Values.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: highwater
          image: {{ include "highwater.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env: {{- include "highwater.env" . | nindent 12 }}
          {{- with .Values.envFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - name: hooks
              containerPort: 8080
            - name: operator
              containerPort: 8081
          # The store opens before the ports do, which can be slow after a crash.
          startupProbe: {{- include "highwater.probe" (list (print $operatorPath "/livez") "operator" $operatorScheme 2 5 300 .Values.startupProbe) | nindent 12 }}
          livenessProbe: {{- include "highwater.probe" (list (print $operatorPath "/livez") "operator" $operatorScheme 10 5 6 .Values.livenessProbe) | nindent 12 }}
          # Probes the public port, unless it requires a client certificate.
          {{- $ready := list (printf "%s/readyz" (include "highwater.basePath" .)) "hooks" (include "highwater.publicScheme" .) }}
          {{- if eq (include "highwater.needsClientCertificate" .) "true" }}
          {{- $ready = list (print $operatorPath "/readyz") "operator" $operatorScheme }}
          {{- end }}
          readinessProbe: {{- include "highwater.probe" (concat $ready (list 2 2 2 .Values.readinessProbe)) | nindent 12 }}
          {{- if $shutdown.preStop }}
          lifecycle:
            preStop:
              sleep:
                seconds: {{ $shutdown.preStop }}
          {{- end }}
          resources: {{- include "highwater.resources" . | nindent 12 }}
          securityContext: {{- include "highwater.securityContext" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/highwater
            - name: tmp
              mountPath: /tmp
            - name: config
              {{- if .Values.reloadConfig }}
              # A subPath mount is never updated.
              mountPath: /opt/highwater/config
              {{- else }}
              mountPath: /opt/highwater/config/application.yml
              subPath: application.yml
              {{- end }}
              readOnly: true
            {{- range $i, $secret := .Values.secrets }}
            - name: secret-{{ $i }}
              mountPath: /etc/highwater/secrets/{{ $secret }}
              readOnly: true
            {{- end }}
            {{- range $volume, $secret := $secrets }}
            {{- if $secret }}
            - name: {{ $volume }}
              mountPath: /etc/highwater/{{ $volume }}
              readOnly: true
            {{- end }}
            {{- end }}
            {{- if .Values.operator.tokensSecret }}
            - name: operator-tokens
              mountPath: /etc/highwater/operator
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.sidecars }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- if .Values.storage.ephemeral }}
        # No size limit: the store cannot see one, and exceeding it would evict the pod.
        - name: data
          emptyDir: {}
        {{- end }}
        # Tomcat's directories, and RocksDB's native library if the image lacks it.
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        - name: config
          configMap:
            name: {{ $name }}
        {{- range $i, $secret := .Values.secrets }}
        - name: secret-{{ $i }}
          secret:
            secretName: {{ quote $secret }}
            defaultMode: 0440
        {{- end }}
        {{- range $volume, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $volume }}
          secret:
            secretName: {{ quote $secret }}
            defaultMode: 0440
        {{- end }}
        {{- end }}
        {{- with .Values.operator.tokensSecret }}
        - name: operator-tokens
          secret:
            secretName: {{ quote . }}
            defaultMode: 0440
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "highwater.selector" $ | nindent 14 }}
        {{- end }}
        {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- include "highwater.textMap" (list "nodeSelector" .) | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
  {{- if not .Values.storage.ephemeral }}
  volumeClaimTemplates:
    # Keep this stable across releases: claim templates are immutable.
    - metadata:
        name: data
        labels: {{- include "highwater.selector" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "highwater.storageSize" . | quote }}
  {{- end }}
