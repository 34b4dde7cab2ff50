{{- define "akkord.settings" -}}
akkord.conf: |
  akkord {
    name = {{ .Release.Name | quote }}
    profile = [secure, postgresql]
    discovery.method = kubernetes
    tls.directory = /etc/akkord/certs
    http.host = ${POD_IP}
    worker { slots = {{ .Values.workers.slots }}, leave-timeout = {{ .Values.workers.leaveSeconds }} s }
  }
  akka.discovery.kubernetes-api.pod-domain = {{ .Values.clusterDomain | quote }}
  include required("site.conf")
site.conf: |
  akkord.journal.postgresql.url = {{ .Values.database.url | quote }}
  akkord.journal.postgresql.user = {{ .Values.database.user | quote }}
  akkord.storage.checkpoints = {{ .Values.checkpoints.url | quote }}
  {{- with .Values.settings }}
  {{- . | nindent 2 }}
  {{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "akkord.labels" . | nindent 4 }}
data:
  {{- include "akkord.settings" . | nindent 2 }}
