apiVersion: v1
kind: ConfigMap
{{ include "swarmdns.metadata" (list . "") }}
data:
  size: {{ .Values.replicaCount | quote }}
  found: {{ .Values.bootstrap.found | quote }}
  swarmdns.yaml: | {{- include "swarmdns.config" . | nindent 4 }}
  {{- (.Files.Glob "files/*.sh").AsConfig | nindent 2 }}
