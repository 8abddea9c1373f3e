apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "swarmdns.metadata" (list . "") }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "swarmdns.selector" . | nindent 6 }}
