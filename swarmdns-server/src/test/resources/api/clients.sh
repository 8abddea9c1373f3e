#!/usr/bin/env bash
# Runs the client named by the argument against the API at $URL with the API key $KEY, and prints the result.
# $DNS is the DNS address of the same node, which serves example.org. Files are written to the current directory.
set -euo pipefail

# Starts a local ACME certificate authority that validates challenges by querying $DNS.
start_pebble() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble \
    -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.pem 2> /dev/null
  printf '{"pebble": {"listenAddress": "127.0.0.1:%s", "certificate": "pebble.pem", "privateKey": "pebble.key"}}' \
    "$FREE_PORT" > pebble.json
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver "$DNS" > pebble.log 2>&1 &
  trap 'kill $!' EXIT
  ACME=https://127.0.0.1:$FREE_PORT/dir
  quietly curl --cacert pebble.pem --retry 5 --retry-connrefused "$ACME"
}

quietly() {
  "$@" > said 2>&1 || { cat said && false; }
}

names_in() {
  openssl x509 -in "$1" -noout -ext subjectAltName | grep -o 'DNS:[^,]*' | LC_ALL=C sort | paste -sd' '
}

case $1 in
  lego)
    start_pebble
    PDNS_API_URL=$URL PDNS_API_KEY=$KEY PDNS_POLLING_INTERVAL=1 LEGO_CA_CERTIFICATES=pebble.pem quietly lego \
      --server "$ACME" --accept-tos --email kim@example.org --dns pdns --dns.resolvers "$DNS" --dns.disable-cp \
      --domains example.org --domains '*.example.org' run
    names_in .lego/certificates/example.org.crt
    ;;
  certbot)
    start_pebble
    printf 'dns_rfc2136_%s\n' "server = ${DNS%:*}" "port = ${DNS#*:}" 'name = robot' "secret = $SECRET" \
      'algorithm = HMAC-SHA256' > rfc2136.ini
    REQUESTS_CA_BUNDLE=pebble.pem quietly certbot certonly -n --server "$ACME" --agree-tos -m kim@example.org \
      --no-eff-email --config-dir . --work-dir work --logs-dir logs --dns-rfc2136 --dns-rfc2136-credentials rfc2136.ini \
      --dns-rfc2136-propagation-seconds 1 -d clients.test -d '*.clients.test'
    names_in live/clients.test/cert.pem
    ;;
  kea)
    cat > kea.json << JSON
{"DhcpDdns": {"ip-address": "127.0.0.1", "port": $FREE_PORT, "dns-server-timeout": 5000,
  "tsig-keys": [{"name": "dhcp", "algorithm": "HMAC-SHA256", "secret": "$SECRET"}],
  "forward-ddns": {"ddns-domains": [{"name": "clients.test.", "key-name": "dhcp",
    "dns-servers": [{"ip-address": "${DNS%:*}", "port": ${DNS#*:}}]}]}}}
JSON
    KEA_PIDFILE_DIR=$PWD KEA_LOCKFILE_DIR=$PWD /usr/sbin/kea-dhcp-ddns -c kea.json > kea.log 2>&1 &
    trap 'kill $!' EXIT
    # Sends the name change requests of a DHCP server, and queries each name before it is released.
    /usr/bin/python3 - << 'PYTHON'
import json, os, socket, subprocess, time
address, port = os.environ["DNS"].split(":")
def change(kind, host, expected):
    name = f"pc{host}.clients.test."
    request = json.dumps({"change-type": kind, "forward-change": True, "reverse-change": False, "fqdn": name,
        "ip-address": "192.0.2.9", "dhcid": "000101" + f"{host:02}" * 32, "lease-expires-on": "20990101000000",
        "lease-length": 600, "use-conflict-resolution": True}).encode()
    for _ in range(20):
        socket.socket(type=socket.SOCK_DGRAM).sendto(
            len(request).to_bytes(2, "big") + request, ("127.0.0.1", int(os.environ["FREE_PORT"])))
        time.sleep(0.2)
        if expected in subprocess.check_output(["dig", "@" + address, "-p", port, name], text=True):
            return True
    return False
leased = sum(change(0, host, "192.0.2.9") for host in range(20))
print(f"leased {leased}, released {sum(change(1, host, 'NXDOMAIN') for host in range(20))}")
PYTHON
    ;;
  acme.sh)
    start_pebble
    PDNS_Url=$URL PDNS_ServerId=localhost PDNS_Token=$KEY quietly acme.sh --home "$PWD" --server "$ACME" \
      --ca-bundle pebble.pem --issue --dns dns_pdns --dnssleep 1 -d example.org -d '*.example.org'
    names_in example.org*/example.org.cer
    ;;
  libcloud)
    /usr/bin/python3 - << 'PYTHON'
import os, urllib.parse
from libcloud.dns.drivers.powerdns import PowerDNSDriver
url = urllib.parse.urlparse(os.environ["URL"])
dns = PowerDNSDriver(os.environ["KEY"], host=url.hostname, port=url.port, api_version="v1")
dns.create_zone("cloud.test.", extra={"nameservers": ["ns.example.net."]})
zone = next(each for each in dns.list_zones() if each.domain == "cloud.test.")
record = dns.create_record("www.cloud.test.", zone, "A", "192.0.2.1", {"ttl": 60})
record = dns.update_record(record, record.name, "A", "192.0.2.2", {"ttl": 90})
print([(each.data, each.ttl) for each in dns.list_records(zone) if each.type == "A"], end=" ")
print(dns.delete_record(record), dns.delete_zone(zone))
PYTHON
    ;;
  octodns-sync)
    place=${URL#http://}
    cat > octodns.yaml << YAML
providers:
  files: {class: octodns.provider.yaml.YamlProvider, directory: ., enforce_order: false}
  server: {class: octodns_powerdns.PowerDnsProvider, host: ${place%:*}, port: ${place#*:}, api_key: env/KEY}
zones: {octo.test.: {sources: [files], targets: [server]}}
YAML
    cat > octo.test.yaml << YAML
'':
  - {type: NS, values: [ns1.example.net., ns2.example.net.]}
  - {type: MX, value: {preference: 10, exchange: mail.octo.test.}}
  - {type: CAA, value: {flags: 0, tag: issue, value: ca.example.net}}
  - {type: HTTPS, value: {svcpriority: 1, targetname: ., svcparams: {alpn: [h2, h3]}}}
mail: [{type: A, value: 192.0.2.1}, {type: AAAA, value: '2001:db8::1'}]
'*': {type: CNAME, value: mail.octo.test.}
_sip._tcp: {type: SRV, value: {priority: 1, weight: 2, port: 5060, target: mail.octo.test.}}
key._domainkey: {type: TXT, value: 'v=DKIM1\; p=$(printf '%0400d' 0)'}
YAML
    quietly octodns-sync --config-file octodns.yaml --doit --force
    octodns-sync --config-file octodns.yaml 2>&1 | grep 'No changes were planned'
    ;;
  ddclient)
    (umask 077 && echo "protocol=dyndns2, ssl=no, server=${URL#http://}, login=any, password=$KEY home.example.org" > conf)
    ddclient -file conf -cache cache -daemon 0 -use ip -ip 192.0.2.77 -verbose 2>&1 | grep -o 'good: .*'
    ;;
esac
