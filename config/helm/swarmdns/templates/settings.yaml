{{- if or .Values.settings .Values.zoneFiles }}
apiVersion: v1
kind: ConfigMap
{{ include "swarmdns.metadata" (list . "-settings") }}
data:
  settings.yaml: | {{- merge (dict) (.Values.settings | default dict) (dict "version" "swarmdns/1") | toYaml | nindent 4 }}
  {{- range $zone, $text := .Values.zoneFiles }}
  {{ trimSuffix "." $zone }}.zone: {{ toJson $text }}
  {{- end }}
{{- $name := include "swarmdns.name" . }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace (print $name "-settings") }}
{{- $files := dict }}
{{- range $key, $namespace := .Values.generatedSecrets }}
  {{- $secret := dig "data" $key (randBytes 32 | b64enc) $existing }}
  {{- $_ := set $files $key $secret }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-tsig-{{ $key }}
  namespace: {{ quote $namespace }}
  labels: {{- include "swarmdns.labels" $ | nindent 4 }}
data:
  secret: {{ quote $secret }}
{{- end }}
---
apiVersion: v1
kind: Secret
{{ include "swarmdns.metadata" (list . "-settings") }}
data: {{ toJson $files }}
{{- else if or .Values.generatedSecrets .Values.settingsSecret .Values.pruneSettings }}
  {{- fail "generatedSecrets, settingsSecret and pruneSettings require settings" }}
{{- end }}
