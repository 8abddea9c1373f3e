# A cert-manager issuer for apps.example.org and *.apps.example.org. Its key can change only one TXT RRset.
# With SwarmDNS installed as the release swarmdns in the namespace dns, prepare the key as follows:
#
#   secret=$(swarmctl key create cert-manager | sed -n 's/.*secret "\(.*\)".*/\1/p')
#   swarmctl grant update example.org --key cert-manager --name _acme-challenge.apps --type TXT
#   kubectl -n cert-manager create secret generic swarmdns-tsig --from-literal=secret="$secret"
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
            tsigSecretSecretRef: {name: swarmdns-tsig, key: secret}
