{{/* The name of the StatefulSet. The limit leaves room for the suffixes of Services and revision labels. */}}
{{- define "swarmdns.name" -}}
{{- $name := ternary .Release.Name (printf "%s-swarmdns" .Release.Name) (contains "swarmdns" .Release.Name) -}}
{{- $name | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end }}

{{- define "swarmdns.selector" -}}
app.kubernetes.io/name: swarmdns
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "swarmdns.labels" -}}
{{ include "swarmdns.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The metadata of an object, ending with its labels. Takes the root context and the suffix of the name. */}}
{{- define "swarmdns.metadata" -}}
{{- $root := first . -}}
metadata:
  name: {{ include "swarmdns.name" $root }}{{ last . }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels: {{- include "swarmdns.labels" $root | nindent 4 }}
{{- end }}

{{/* The defaults are not in values.yaml, because "helm upgrade --reuse-values" ignores additions to that file. */}}
{{- define "swarmdns.podSecurityContext" -}}
{{- $context := dict "runAsNonRoot" true "runAsUser" 5353 "runAsGroup" 5353 "fsGroup" 5353
  "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- range $field, $value := .Values.podSecurityContext }}
  {{- if has $value (list "" nil) }}
    {{- $_ := unset $context $field }}
  {{- else }}
    {{- $_ := set $context $field $value }}
  {{- end }}
{{- end }}
{{- toJson $context -}}
{{- end }}

{{/* The fields that all containers share, ending with their volume mounts. */}}
{{- define "swarmdns.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- with .Values.backup.existingSecret }}
envFrom:
  - secretRef: {name: {{ quote . }}}
{{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/swarmdns}
  - {name: config, mountPath: /etc/swarmdns, readOnly: true}
  - {name: run, mountPath: /run/swarmdns}
  - {name: tmp, mountPath: /tmp}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/*
Nodes find each other by pod name, but advertise their IP addresses. Gossip spreads a new address at once,
whereas the cluster's DNS service may cache the old address.
*/}}
{{- define "swarmdns.env" -}}
- name: SWARMDNS_NODE_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: SWARMDNS_SWARM_ADDRESS
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
- name: SWARMDNS_SWARM_BOOTSTRAP_FOUND
  valueFrom: {configMapKeyRef: {name: {{ include "swarmdns.name" . }}, key: found}}
- name: NODE_NAME
  valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}
