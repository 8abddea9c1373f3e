# Chart values for scripts/check-chart, which enable every optional part that needs no custom resource.
imagePullSecrets: [{name: registry}]
bootstrap: {existingSecret: bootstrap}
podSecurityContext: {runAsUser: 1000650000, runAsGroup: 0}
service:
  loadBalancerIP: 192.0.2.53
  annotations: {example.org/pool: public}
  extraPorts: [{name: tls, port: 853, targetPort: 8853, protocol: TCP}]
  perPod:
    enabled: true
    annotations: [{example.org/address: 192.0.2.10}]
    loadBalancerIPs: ["", 192.0.2.11]
api: {enabled: true, tlsSecret: certificate}
backup: {s3: "s3://backups/dns?region=eu-central-1&lock-days=30", existingSecret: s3}
restore: {enabled: true, existingSecret: backup-key, extraArgs: [--until=2h]}
serviceMonitor:
  labels: {release: prometheus}
config:
  tls: {enabled: true, addresses: ["0.0.0.0:8853"]}
serviceAccount:
  annotations: {example.org/role: backups}
podAnnotations: {example.org/team: dns}
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: dns, operator: Exists}]
extraEnv: [{name: SWARMDNS_LOG_FORMAT, value: json}]
extraVolumes: [{name: geo, emptyDir: {}}]
extraVolumeMounts: [{name: geo, mountPath: /geo}]
