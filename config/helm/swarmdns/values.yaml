# The manual for this chart is docs/kubernetes.md.

# For a parent chart that declares this dependency with "condition: swarmdns.enabled".
enabled: true

# The number of nodes, from 3 to 16. A change restarts no pod.
replicaCount: 3

# The number of pods that vote, counted from pod 0: 3 or 5. A change restarts no pod.
voters: 3

image:
  # An image that was built from the project's Dockerfile.
  repository: swarmdns
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

bootstrap:
  # A Secret whose key "secret" lets pods join the cluster. Empty: Helm generates one. Set this with
  # "helm template" and Argo CD, which would generate a different secret each time.
  existingSecret: ""
  # Whether empty pods may create a new cluster. Set this to false after the installation, because the loss of
  # all volumes looks the same as an installation. A change restarts no pod.
  found: true

# The volume of each pod. Kubernetes does not allow changing these values in an upgrade.
persistence:
  size: 10Gi
  # Empty: the default StorageClass.
  storageClass: ""

# A node refuses imports that would exceed the memory limit. It starts one event loop per CPU of the limit,
# or per core of the host if there is no CPU limit.
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {cpu: 2, memory: 1Gi}

# Overrides fields of the pods' securityContext. To remove a field, set it to ""; Helm 3 forgets null in upgrades.
# By default, runAsUser, runAsGroup and fsGroup are 5353, and the pods meet the Pod Security level "restricted".
# The pods need an fsGroup, from the chart or from the platform. Choose the user before the installation, because
# the user must own the files on the volumes.
podSecurityContext: {}

# The Service for DNS on port 53.
service:
  type: LoadBalancer
  annotations: {}
  # Empty: the default load balancer. Kubernetes does not allow changing the class of an existing Service.
  loadBalancerClass: ""
  # A fixed address. Some load balancers expect an annotation instead.
  loadBalancerIP: ""
  # Local preserves the client's address, on which rate limits, views and grants depend.
  externalTrafficPolicy: Local
  # PreferDualStack or RequireDualStack adds IPv6.
  ipFamilyPolicy: SingleStack
  # Creates NAME-udp and NAME-tcp instead, for load balancers that cannot mix protocols.
  separateProtocols: false
  # Ports for listeners in "config", such as {name: tls, port: 853, targetPort: 8853, protocol: TCP}.
  extraPorts: []
  # One more Service for each pod, so that each NS record has its own address.
  perPod:
    enabled: false
    # Additional annotations, as a list with one entry per pod, for example to request fixed addresses.
    annotations: []
    # Fixed addresses, as a list with one entry per pod. These Services do not use service.loadBalancerIP.
    loadBalancerIPs: []

# The HTTP API and the web page, over HTTPS at the ClusterIP Service NAME-api, port 8081.
api:
  enabled: false
  # A Secret of the type kubernetes.io/tls. Empty: a self-signed certificate.
  tlsSecret: ""

backup:
  # An S3 location, such as s3://backups/dns?region=eu-central-1. Empty: backups stay on the volumes.
  s3: ""
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Empty: the role of the service account.
  existingSecret: ""

# Rebuilds the cluster from backup.s3 if all volumes are empty.
restore:
  enabled: false
  # A Secret with a recipient's private key in "key" and its passphrase in "passphrase".
  existingSecret: ""
  # More options of "swarmdnsd restore", such as --until=2h or --swarm=ID.
  extraArgs: []

# Reads each pod's availability zone from its Node, through a ClusterRole that may only get Nodes. If false,
# each Node counts as a separate zone.
zoneLookup:
  enabled: true

# DNS is open to everyone, and replication only to the pods of this release. The lists contain
# NetworkPolicyPeers; an empty list denies all access.
networkPolicy:
  enabled: true
  # The clients of swarmctl's port and of the API. Default: all pods in this namespace.
  adminFrom: [{podSelector: {}}]
  # The clients of the metrics port. Default: all pods in the Kubernetes cluster.
  metricsFrom: [{namespaceSelector: {}}]

# A ServiceMonitor, and a PrometheusRule with the alerts. Requires the Prometheus Operator.
serviceMonitor:
  enabled: false
  # The labels by which your Prometheus selects both objects.
  labels: {}

# How long a terminating pod keeps answering. Must exceed the time that your load balancer needs to notice.
shutdownDelaySeconds: 15

# More keys of swarmdns.yaml, such as {log: {format: json}}. A change restarts the pods one at a time.
config: {}

# Keys, views, grants and other settings, in the format of docs/gitops.md. Pod 0 applies each change.
settings: {}
# Whether to delete the undeclared objects of the kinds that settings lists.
pruneSettings: false
# Zone files by zone name, such as example.org or example.org..office. They are applied with the settings.
zoneFiles: {}
# A Secret with the files that settings names in secret-file.
settingsSecret: ""
# TSIG secrets to generate, as FILE: NAMESPACE. Each is also stored in that namespace, as the Secret swarmdns-tsig-FILE.
# With Argo CD or helm template, use settingsSecret instead, because each rendering would generate new secrets.
generatedSecrets: {}

# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

# These values are passed to Kubernetes unchanged.
serviceAccount:
  annotations: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
