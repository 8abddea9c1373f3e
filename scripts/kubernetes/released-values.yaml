# The default values of chart 0.1.0, for scripts/check-chart. Do not add newer values.
replicaCount: 3
image:
  repository: swarmdns
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
bootstrap:
  existingSecret: ""
  found: true
persistence:
  size: 10Gi
  storageClass: ""
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {cpu: 2, memory: 1Gi}
service:
  type: LoadBalancer
  annotations: {}
  externalTrafficPolicy: Local
  ipFamilyPolicy: SingleStack
  separateProtocols: false
  extraPorts: []
  perPod:
    enabled: false
    annotations: []
api:
  enabled: false
  tlsSecret: ""
backup:
  s3: ""
  existingSecret: ""
restore:
  enabled: false
  existingSecret: ""
  extraArgs: []
zoneLookup:
  enabled: true
networkPolicy:
  enabled: true
  adminFrom: [{podSelector: {}}]
  metricsFrom: [{namespaceSelector: {}}]
serviceMonitor:
  enabled: false
  labels: {}
shutdownDelaySeconds: 15
config: {}
clusterDomain: cluster.local
serviceAccount:
  annotations: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
