# A cert-manager issuer for apps.example.org and *.apps.example.org. Its key can change only one TXT RRset.
# Install SwarmDNS with the values in swarmdns.yaml, as the release swarmdns in the namespace dns.
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  name: letsencrypt
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    privateKeySecretRef: {name: letsencrypt-account}
    solvers:
      - selector:
          dnsNames: [apps.example.org, "*.apps.example.org"]
        dns01:
          rfc2136:
            nameserver: swarmdns.dns.svc:53
            tsigKeyName: cert-manager
            tsigAlgorithm: HMACSHA256
            tsigSecretSecretRef: {name: swarmdns-tsig-cert-manager, key: secret}
