{{- if not .Values.bootstrap.existingSecret }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace (include "swarmdns.name" .) }}
apiVersion: v1
kind: Secret
{{ include "swarmdns.metadata" (list . "") }}
data:
  secret: {{ dig "data" "secret" (randAlphaNum 64 | b64enc) $existing | quote }}
{{- end }}
