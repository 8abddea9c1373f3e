apiVersion: v1
kind: Service
{{ include "swarmdns.metadata" (list . "-headless") }}
    app.kubernetes.io/component: members
spec:
  clusterIP: None
  # Pods must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector: {{- include "swarmdns.selector" . | nindent 4 }}
  ports:
    - {name: control, port: 7530}
    - {name: metrics, port: 9153}
{{- if .Values.api.enabled }}
---
apiVersion: v1
kind: Service
{{ include "swarmdns.metadata" (list . "-api") }}
spec:
  selector: {{- include "swarmdns.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 8081}
{{- end }}
