{{/* Discovery finds the coordinators by these labels, with akkord.name as the instance. */}}
{{- define "akkord.labels" -}}
app.kubernetes.io/name: akkord
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* This and the following take a dict of "root", "role", and the role's values as "own". */}}
{{- define "akkord.roleLabels" -}}
{{ include "akkord.labels" .root }}
app.kubernetes.io/component: {{ .role }}
{{- end }}

{{/* Takes a list of a role's dict and a key. Renders the items that all pods have under that key, and then the role's own. */}}
{{- define "akkord.items" -}}
{{- $role := first . }}
{{- range concat (get $role.root.Values (last .) | default list) (get $role.own (last .) | default list) }}
  - {{ toJson . }}
{{- end }}
{{- end }}

{{- define "akkord.podMetadata" -}}
labels:
  {{- include "akkord.roleLabels" . | nindent 2 }}
  {{- range $key, $value := merge dict (.own.podLabels | default dict) (.root.Values.podLabels | default dict) }}
  {{- if hasKey (include "akkord.roleLabels" $ | fromYaml) $key }}
  {{- fail (printf "podLabels sets %s, by which nodes find each other; choose another label" $key) }}
  {{- end }}
  {{ quote $key }}: {{ quote $value }}
  {{- end }}
annotations:
  {{- $usual := dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "work,tmp" }}
  {{- range $key, $value := mergeOverwrite $usual (.root.Values.podAnnotations | default dict) (.own.podAnnotations | default dict) }}
  {{ quote $key }}: {{ quote $value }}
  {{- end }}
  # Other settings make other pods.
  checksum/settings: {{ include "akkord.settings" .root | sha256sum }}
{{- end }}

{{- define "akkord.pod" -}}
serviceAccountName: {{ .root.Release.Name }}{{ if eq .role "scaler" }}-scaler{{ end }}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with merge dict (.own.nodeSelector | default dict) (.root.Values.nodeSelector | default dict) }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- range $key := list "tolerations" "topologySpreadConstraints" }}
{{- with include "akkord.items" (list $ $key) }}
{{ $key }}:{{ . }}
{{- end }}
{{- end }}
{{- $affinity := dict }}
{{- range list .affinity .root.Values.affinity .own.affinity }}
{{- range $kind, $rules := . }}
{{- $_ := set $affinity $kind $rules }}
{{- end }}
{{- end }}
{{- with $affinity }}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .own.priorityClassName | default .root.Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
volumes:
  - {name: settings, configMap: {name: {{ .root.Release.Name }}}}
  - {name: certificates, secret: {secretName: {{ .root.Values.certificates.secret }}, defaultMode: 288}} # r--r-----
  - {name: work, emptyDir: { {{- with .own.spillSizeLimit }}sizeLimit: {{ quote . }}{{ end -}} }}
  - {name: tmp, emptyDir: {}}
  {{- include "akkord.items" (list . "extraVolumes") }}
{{- end }}

{{/* The settings come by the environment, so that commands in the container have them too. */}}
{{- define "akkord.container" -}}
image: {{ .root.Values.image | quote }}
{{- with .root.Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
workingDir: /var/lib/akkord
env:
  - {name: AKKORD_JAVA_OPTS, value: {{ printf "-Dconfig.file=/etc/akkord/settings/akkord.conf %s" .own.javaOptions | quote }}}
  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  {{- if eq .role "coordinator" }}
  - {name: AKKORD_POSTGRESQL_PASSWORD, valueFrom: {secretKeyRef: {name: {{ .root.Values.database.secret }}, key: password}}}
  {{- end }}
  {{- $own := dict "AKKORD_JAVA_OPTS" "use javaOptions" "POD_IP" "leave it out" "AKKORD_POSTGRESQL_PASSWORD" "use database.secret" }}
  {{- $names := list }}
  {{- range .own.extraEnv }}
  {{- $names = append $names .name }}
  {{- end }}
  {{- $shared := list }}
  {{- range .root.Values.extraEnv }}
  {{- if not (has .name $names) }}
  {{- $shared = append $shared . }}
  {{- end }}
  {{- end }}
  {{- range concat $shared (.own.extraEnv | default list) }}
  {{- if hasKey $own .name }}
  {{- fail (printf "extraEnv sets %s, which the chart sets itself; %s" .name (get $own .name)) }}
  {{- end }}
  - {{ toJson . }}
  {{- end }}
{{- $sources := include "akkord.items" (list . "extraEnvFrom") }}
{{- if or $sources (ne .role "scaler") }}
envFrom:
  {{- if ne .role "scaler" }}
  - secretRef: {name: {{ .root.Values.checkpoints.secret }}, optional: true}
  {{- end }}
  {{- $sources }}
{{- end }}
volumeMounts:
  - {name: settings, mountPath: /etc/akkord/settings, readOnly: true}
  - {name: certificates, mountPath: /etc/akkord/certs, readOnly: true}
  - {name: work, mountPath: /var/lib/akkord}
  - {name: tmp, mountPath: /tmp}
  {{- include "akkord.items" (list . "extraVolumeMounts") }}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{ toJson .own.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "akkord.node" -}}
{{ include "akkord.container" . }}
ports:
  {{- if eq .role "coordinator" }}
  - {name: control, containerPort: 2551}
  {{- end }}
  - {name: transfer, containerPort: 2552}
  - {name: https, containerPort: 9464}
startupProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, periodSeconds: 2, failureThreshold: 150}
livenessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/live}, timeoutSeconds: 6, failureThreshold: 6}
readinessProbe: {httpGet: {scheme: HTTPS, port: https, path: /health/ready}, timeoutSeconds: 6, periodSeconds: 5}
{{- end }}

{{/* Ports are no settings of the file: a command beside the node takes free ones. */}}
{{- define "akkord.args" -}}
- node
- --role={{ .role }}
- --set=akkord.transfer.port=2552
- --http=9464
- --json-logs
{{- end }}
