package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.KeywordSet;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.stream.Stream;

/// Reports the NSD settings that are not translated, as harmless or as unsupported. The lists cover
/// NSD 4.0 to 4.15.
record NsdSettings(ImportNotes remarks) {
  /// The settings that [NsdConfigReader] evaluates.
  private static final KeywordSet TRANSLATED =
      new KeywordSet(
          """
          algorithm allow-notify allow-query auth-domain-name catalog catalog-member-pattern enable
          include-pattern interface ip-address name notify port provide-xfr request-xfr secret
          tls-auth-xfr-only verify-zone verify-zones zonefile zonelistfile
          """);

  private static final KeywordSet HARMLESS =
      new KeywordSet(
          """
          allow-axfr-fallback allow-proxy answer-cookie catalog-producer-zone chroot client-cert
          client-key client-key-pw confine-to-zone control-cert-file control-enable
          control-interface control-key-file control-port cookie-secret cookie-secret-file
          cookie-staging-secret cpu-affinity create-ixfr database debug-mode difffile dnstap-*
          do-ip4 do-ip6 drop-updates hide-identity hide-version identity ip-freebind ip-transparent
          ip4-only ip6-only ipv4-edns-size ipv6-edns-size ixfr-number ixfr-size log-only-syslog
          log-time-ascii log-time-iso logfile max-refresh-time max-retry-time metrics-*
          min-expire-time min-refresh-time min-retry-time minimal-responses multi-master-check
          multi-primary-check notify-retry nsid outgoing-interface outgoing-tcp-mss pidfile
          receive-buffer-size refuse-any reload-config reuseport round-robin rrl-* send-buffer-size
          server-*-cpu-affinity server-cert-file server-count server-key-file size-limit-xfr
          statistics store-ixfr tcp-count tcp-listen-queue tcp-mss tcp-query-count
          tcp-reject-overflow tcp-timeout tls-auth-port tls-cert-bundle tls-port tls-service-*
          use-systemd username verbosity verifier verifier-* version xdp-* xfrd-* xfrdfile xfrdir
          zonefiles-check zonefiles-write zonesdir zonestats
          """);

  /// Reports a section's harmless settings, and returns its unsupported settings.
  Stream<UnsupportedSetting> unsupported(LegacyConfigSection section) {
    var plainTransfers =
        section
            .find("tls-auth-xfr-only")
            .filter(line -> !line.value().equals("no"))
            .map(line ->
                new UnsupportedSetting(
                    line.place(),
                    line.keyword(),
                    Effect.TRANSFER_GRANTS,
                    "requires a TLS client certificate for transfers"));
    return Stream.concat(
        section.settings().stream().flatMap(this::unsupported), plainTransfers.stream());
  }

  private Stream<UnsupportedSetting> unsupported(LegacyConfigLine line) {
    if (line.keyword().equals("proxy-protocol-port")) {
      return AccessNotes.proxyProtocol(line.place(), line.keyword());
    }
    if (line.keyword().equals("round-robin") && line.value(0).equals("yes")) {
      remarks.addRotation(line.place(), line.keyword());
    }
    if (HARMLESS.contains(line.keyword())) {
      remarks.addIgnoredSetting(line.place(), line.keyword());
    } else if (!TRANSLATED.contains(line.keyword())) {
      return Stream.of(UnsupportedSetting.unknown(line.place(), line.keyword()));
    }
    return Stream.empty();
  }
}
