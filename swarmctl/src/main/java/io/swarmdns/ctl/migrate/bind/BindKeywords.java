package io.swarmdns.ctl.migrate.bind;

import java.util.Set;

/// Classifies the keywords of `named.conf`. A keyword that is in no list is an unsupported setting.
/// The lists cover BIND 9.16 to 9.21.
final class BindKeywords {
  /// The statements that the import translates or evaluates.
  static final Set<String> TRANSLATED =
      words(
          """
          acl allow-new-zones allow-notify allow-proxy allow-query allow-query-on allow-transfer
          allow-update allow-update-forwarding also-notify auto-dnssec blackhole catalog-zones
          controls directory dnssec-policy file in-view inline-signing key listen-on listen-on-v6
          masters match-clients match-destinations match-recursive-only notify options
          parental-agents port primaries remote-servers server template tls tls-port type
          update-policy view zone
          """);

  private static final String PROCESS =
      """
      automatic-interface-scan cache-file coresize datasize dnstap dnstap-identity dnstap-output
      dnstap-version dscp dump-file files flush-zones-on-shutdown fstrm-set-buffer-hint
      fstrm-set-flush-timeout fstrm-set-input-queue-size fstrm-set-output-notify-threshold
      fstrm-set-output-queue-model fstrm-set-output-queue-size fstrm-set-reopen-interval
      geoip-directory hostname interface-interval lmdb-mapsize lock-file log-report-channel logging
      memstatistics memstatistics-file new-zones-directory pid-file querylog random-device
      reserved-sockets responselog server-id stacksize statistics-channels statistics-file
      statistics-interval version zone-statistics
      """;

  private static final String MESSAGES_AND_TRANSPORTS =
      """
      additional-from-auth allow-proxy-on answer-cookie auth-nxdomain cookie-algorithm cookie-secret
      edns-udp-size glue-cache http http-listener-clients http-port http-streams-per-connection
      https-port keep-response-order match-mapped-addresses max-udp-size message-compression
      minimal-any minimal-responses no-case-compress nocookie-udp-size nosit-udp-size preferred-glue
      provide-zoneversion rate-limit require-server-cookie response-padding reuseport rrset-order
      send-report-channel sig0checks-quota sig0checks-quota-exempt sig0key-checks-limit
      sig0message-checks-limit sit-secret sortlist tcp-advertised-timeout tcp-clients
      tcp-idle-timeout tcp-initial-timeout tcp-keepalive-timeout tcp-listen-queue tcp-receive-buffer
      tcp-reuse-timeout tcp-send-buffer udp-receive-buffer udp-send-buffer zero-no-soa-ttl
      """;

  private static final String RESOLVER =
      """
      additional-from-cache allow-query-cache allow-query-cache-on allow-recursion
      allow-recursion-on attach-cache avoid-v4-udp-ports avoid-v6-udp-ports bindkeys-file
      cleaning-interval clients-per-query delegation-only deny-answer-addresses deny-answer-aliases
      disable-algorithms disable-ds-digests disable-empty-zone dns64-contact dns64-server
      dnssec-accept-expired dnssec-enable dnssec-lookaside dnssec-must-be-secure dnssec-validation
      dual-stack-servers empty-contact empty-server empty-zones-enable fetch-quota-params
      fetches-per-server fetches-per-zone forward forwarders ipv4only-contact ipv4only-enable
      ipv4only-server lame-ttl managed-keys managed-keys-directory max-cache-size max-cache-ttl
      max-clients-per-query max-delegation-servers max-delegation-ttl max-ncache-ttl max-query-count
      max-query-restarts max-recursion-depth max-recursion-queries max-rsa-exponent-size
      max-stale-ttl max-validation-failures-per-fetch max-validations-per-fetch min-cache-ttl
      min-delegation-ttl min-ncache-ttl nta-lifetime nta-recheck prefetch qname-minimization
      query-source query-source-v6 recursing-file recursion recursive-clients request-nsid
      request-sit request-zoneversion resolver-nonbackoff-tries resolver-query-timeout
      resolver-retry-interval resolver-use-dns64 root-delegation-only root-key-sentinel
      secroots-file send-cookie servfail-ttl stale-answer-client-timeout stale-answer-enable
      stale-answer-ttl stale-cache-enable stale-refresh-time synth-from-dnssec
      trust-anchor-telemetry trust-anchors trusted-keys use-v4-udp-ports use-v6-udp-ports v6-bias
      validate-except zero-no-soa-ttl-cache
      """;

  private static final String ZONE_MAINTENANCE =
      """
      alt-transfer-source alt-transfer-source-v6 check-dup-records check-integrity check-mx
      check-mx-cname check-names check-sibling check-spf check-srv-cname check-svcb check-wildcard
      dialup heartbeat-interval initial-file ixfr-from-differences journal masterfile-format
      masterfile-style max-ixfr-ratio max-journal-size max-records max-records-per-type
      max-refresh-time max-retry-time max-transfer-idle-in max-transfer-idle-out
      max-transfer-time-in max-transfer-time-out max-types-per-name max-zone-ttl min-refresh-time
      min-retry-time min-transfer-rate-in multi-master notify-cfg notify-defer notify-delay
      notify-rate notify-source notify-source-v6 notify-to-soa provide-ixfr request-expire
      request-ixfr request-ixfr-max-diffs serial-query-rate serial-update-method session-keyalg
      session-keyfile session-keyname startup-notify-rate tcp-primaries-timeout tkey-dhkey
      tkey-domain tkey-gssapi-credential tkey-gssapi-keytab transfer-format transfer-message-size
      transfer-source transfer-source-v6 transfers-in transfers-out transfers-per-ns try-tcp-refresh
      update-quota use-alt-transfer-source
      """;

  private static final String SIGNING =
      """
      checkds dnskey-sig-validity dnssec-dnskey-kskonly dnssec-loadkeys-interval
      dnssec-secure-to-insecure dnssec-update-mode key-directory key-store nsec3-test-zone
      parental-source parental-source-v6 sig-signing-nodes sig-signing-signatures sig-signing-type
      sig-validity-interval update-check-ksk
      """;

  /// Options that BIND 9.16 still accepts, but ignores. The options of response policy services
  /// have no effect without `response-policy`.
  private static final String WITHOUT_EFFECT =
      """
      acache-cleaning-interval acache-enable allow-v6-synthesis dnsrps-enable dnsrps-library
      dnsrps-options geoip-use-ecs lwres max-acache-size queryport-pool-ports
      queryport-pool-updateinterval suppress-initial-notify use-ixfr use-queryport-pool
      """;

  /// The options that neither restrict access to a zone nor change the records in its answers.
  static final Set<String> HARMLESS =
      words(
          PROCESS
              + MESSAGES_AND_TRANSPORTS
              + RESOLVER
              + ZONE_MAINTENANCE
              + SIGNING
              + WITHOUT_EFFECT);

  /// The known statements that can have several arguments before their block or semicolon.
  static final Set<String> SEVERAL_ARGUMENTS =
      words(
          """
          allow-transfer also-notify alt-transfer-source alt-transfer-source-v6 check-names
          dnssec-lookaside dnssec-must-be-secure dnstap-output dual-stack-servers fetch-quota-params
          fetches-per-server fetches-per-zone forwarders listen-on listen-on-v6 masters
          min-transfer-rate-in notify-source notify-source-v6 parental-agents parental-source
          parental-source-v6 prefetch primaries query-source query-source-v6 remote-servers
          sig-validity-interval tkey-dhkey transfer-source transfer-source-v6 view zone
          """);

  /// The statements that can continue after their block.
  static final Set<String> ARGUMENTS_AFTER_BLOCK =
      words("deny-answer-addresses deny-answer-aliases response-padding response-policy");

  private BindKeywords() {}

  static boolean isKnown(String keyword) {
    return TRANSLATED.contains(keyword) || HARMLESS.contains(keyword);
  }

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }
}
