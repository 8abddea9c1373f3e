{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "swarmdns.metadata" (list . "") }}
spec:
  podSelector:
    matchLabels: {{- include "swarmdns.selector" . | nindent 6 }}
  # Egress stays open, because transfers, NOTIFY, health checks and backups can go to any address.
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
        {{- range .Values.service.extraPorts }}
        - {port: {{ .targetPort }}, protocol: {{ .protocol }}}
        {{- end }}
    # Each placement group has its own port, and not every network plugin supports port ranges.
    - from:
        - podSelector:
            matchLabels: {{- include "swarmdns.selector" . | nindent 14 }}
    {{- with .Values.networkPolicy.adminFrom }}
    - from: {{ toJson . }}
      ports: [{port: 7530, protocol: TCP}, {port: 8081, protocol: TCP}]
    {{- end }}
    {{- with .Values.networkPolicy.metricsFrom }}
    - from: {{ toJson . }}
      ports: [{port: 9153, protocol: TCP}]
    {{- end }}
{{- end }}
