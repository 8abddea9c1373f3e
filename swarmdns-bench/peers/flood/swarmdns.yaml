# SwarmDNS, with DNS over TLS and all rate limits.
node:
  data-directory: "@HOME@/data"
listen:
  addresses: ["127.0.0.1:@PORT@"]
  event-loops: 1
rate-limit:
  exempt: []
  all-per-second: 5000
  handshakes-per-second: 200
tls:
  enabled: true
  addresses: ["127.0.0.1:@TLS_PORT@"]
  certificate: "@HOME@/tls.pem"
  private-key: "@HOME@/tls.key"
zones:
  directory: "@ZONES@"
metrics:
  enabled: false
log:
  level: warn
