package io.swarmdns.server.it.transfer;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A third-party DNS server that transfers a zone from one node and is the primary server for
/// another node.
///
/// @param algorithm the algorithm, and also the name, of the TSIG key that all three share
/// @param tls the settings for transfers over TLS, or empty for plain TCP
record IntermediateServer(
    GeneratedConfigPeer.Kind kind, String algorithm, TestNode from, TestNode to, Optional<Tls> tls)
    implements ServerKind {
  static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";
  static final String DEFAULT_ALGORITHM = "hmac-sha256";
  static final int NODE_TLS_PORT = 8530;

  /// @param files the directory with the certificate and private key that all servers use
  /// @param port the TLS port of this server
  record Tls(Path files, int port) {}

  @Override
  public String name() {
    return kind.name();
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var text =
        template()
            .replace("$ZONE", zones.getFirst().origin())
            .replace("$KEY", algorithm)
            .replace("$SECRET", SECRET)
            .replace("$IXFR", sendsNotify() ? "0" : "1")
            .replace("$FROM", from.dns().getHostString())
            .replace("$TO", to.dns().getHostString())
            .replace("$PORT", "" + to.dns().getPort())
            .replace("$SOURCE_PORT", "" + (tls.isPresent() ? NODE_TLS_PORT : from.dns().getPort()))
            .replace("$TLS_FILES", tls.map(Tls::files).orElse(directory).toString())
            .replace("$TLS_PORT", "" + tls.map(Tls::port).orElse(0))
            .replaceAll("(?s)<(.*?)>", tls.isPresent() ? "$1" : "");
    return new GeneratedConfigPeer(kind, text).prepare(directory, port, List.of());
  }

  /// PowerDNS sends no NOTIFY after an IXFR. It is configured to use IXFR with the default TSIG
  /// algorithm, and AXFR with the others.
  boolean sendsNotify() {
    return kind != GeneratedConfigPeer.Kind.pdns || !algorithm.equals(DEFAULT_ALGORITHM);
  }

  /// Text in angle brackets is included only for TLS.
  private String template() {
    return switch (kind) {
      case bind ->
          """
          options { max-ixfr-ratio unlimited; check-names secondary ignore;
            <listen-on port $TLS_PORT tls shown { 127.0.0.1; };> };
          <tls shown { cert-file "$TLS_FILES/tls.pem"; key-file "$TLS_FILES/tls.key"; };
          tls wanted { ca-file "$TLS_FILES/tls.pem"; remote-hostname "tls.example"; };>
          key $KEY { algorithm $KEY; secret "$SECRET"; };
          zone "$ZONE" {
            type secondary; file "zone"; primaries { $FROM port $SOURCE_PORT key $KEY <tls wanted>; };
            allow-transfer { key $KEY; }; notify explicit; also-notify { $TO port $PORT key $KEY; };
          };
          """;
      case knot ->
          """
          key:
            - id: $KEY
              algorithm: $KEY
              secret: $SECRET
          remote:
            - id: from
              address: $FROM@$PORT
              key: $KEY
            - id: to
              address: $TO@$PORT
              key: $KEY
          acl:
            - id: keyed
              key: $KEY
              action: [transfer, notify]
          zone:
            - domain: $ZONE
              master: from
              notify: to
              acl: keyed
          """;
      case nsd ->
          """
          server:
            xfrd-reload-timeout: 0
            <ip-address: 127.0.0.1@$TLS_PORT
            tls-port: $TLS_PORT
            tls-service-pem: "$TLS_FILES/tls.pem"
            tls-service-key: "$TLS_FILES/tls.key"
            tls-cert-bundle: "$TLS_FILES/tls.pem"
          tls-auth:
            name: wanted
            auth-domain-name: tls.example>
          key:
            name: $KEY
            algorithm: $KEY
            secret: "$SECRET"
          zone:
            name: $ZONE
            request-xfr: $FROM@$SOURCE_PORT $KEY <wanted>
            allow-notify: $FROM $KEY
            provide-xfr: 127.0.0.0/8 $KEY
            notify: $TO@$PORT $KEY
            store-ixfr: yes
          """;
      case pdns ->
          """
          printf 'direct-dnskey=yes\\nonly-notify=\\ncache-ttl=0\\nquery-cache-ttl=0\\n' | tee -a pdns.conf
          pdnsutil import-tsig-key $KEY $KEY $SECRET
          pdnsutil create-secondary-zone $ZONE $FROM:$PORT
          pdnsutil activate-tsig-key $ZONE $KEY secondary
          pdnsutil activate-tsig-key $ZONE $KEY primary
          pdnsutil set-meta $ZONE IXFR $IXFR
          pdnsutil set-meta $ZONE SLAVE-RENOTIFY 1
          pdnsutil set-meta $ZONE ALSO-NOTIFY $TO:$PORT
          """;
    };
  }
}
