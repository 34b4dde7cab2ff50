{{- $role := dict "root" . "role" "coordinator" "own" .Values.coordinators -}}
{{- $_ := set $role "affinity" (include "akkord.spread" $role | fromYaml) -}}
{{- define "akkord.spread" -}}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "akkord.roleLabels" . | nindent 12 }}
{{- end -}}
# They keep no state, but a stateful set never has more of them than the vote counts.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-coordinator
  labels:
    {{- include "akkord.roleLabels" $role | nindent 4 }}
spec:
  replicas: {{ .Values.coordinators.replicas }}
  serviceName: {{ .Release.Name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "akkord.roleLabels" $role | nindent 6 }}
  template:
    metadata:
      {{- include "akkord.podMetadata" $role | nindent 6 }}
    spec:
      {{- include "akkord.pod" $role | nindent 6 }}
      terminationGracePeriodSeconds: 60
      {{- if .Values.database.createSchema }}
      initContainers:
        - name: create-schema
          args: [journal, create-schema]
          {{- include "akkord.container" $role | nindent 10 }}
      {{- end }}
      containers:
        - name: akkord
          args:
            {{- include "akkord.args" $role | nindent 12 }}
          {{- include "akkord.node" $role | nindent 10 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-coordinator
  labels:
    {{- include "akkord.roleLabels" $role | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "akkord.roleLabels" $role | nindent 6 }}
