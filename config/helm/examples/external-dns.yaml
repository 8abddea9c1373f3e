# Values for the Helm chart of external-dns. Its key can change only names below apps.example.org.
# Install SwarmDNS with the values in swarmdns.yaml, as the release swarmdns in the namespace dns.
provider:
  name: rfc2136
policy: sync
txtOwnerId: kubernetes
# The leading dot excludes apps.example.org itself, whose ownership record would be outside the grant.
domainFilters: [.apps.example.org]
extraArgs:
  # Use the Service, not a list of pods: one unreachable host in a list fails the synchronization.
  - --rfc2136-host=swarmdns.dns.svc
  - --rfc2136-port=53
  - --rfc2136-zone=example.org
  - --rfc2136-min-ttl=60s
  # Needs external-dns 0.22 or later. With chart 1.21 or earlier, use --rfc2136-tsig-axfr.
  - --rfc2136-axfr
  - --rfc2136-tsig-keyname=external-dns
  - --rfc2136-tsig-secret-alg=hmac-sha256
env:
  - name: EXTERNAL_DNS_RFC2136_TSIG_SECRET
    valueFrom:
      secretKeyRef: {name: swarmdns-tsig-external-dns, key: secret}
