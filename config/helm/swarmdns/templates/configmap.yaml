{{- $replicas := int .Values.replicaCount }}
{{- $voters := int (.Values.voters | default 3) }}
{{- if lt $replicas $voters }}
  {{- fail (printf "replicaCount must be at least %d, the number of voters" $voters) }}
{{- end }}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace (include "swarmdns.name" .) }}
{{- if lt $replicas (dig "data" "size.voters" "3" $installed | int) }}
  {{- fail "this replicaCount would delete pods that still vote; lower voters first, and see \"Scale\" in docs/kubernetes.md" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
{{ include "swarmdns.metadata" (list . "") }}
data:
  size: {{ .Values.replicaCount | quote }}
  size.voters: {{ $voters | quote }}
  found: {{ .Values.bootstrap.found | quote }}
  swarmdns.yaml: | {{- include "swarmdns.config" . | nindent 4 }}
  {{- (.Files.Glob "files/*.sh").AsConfig | nindent 2 }}
