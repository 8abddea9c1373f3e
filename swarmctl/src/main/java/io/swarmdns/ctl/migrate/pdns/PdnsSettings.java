package io.swarmdns.ctl.migrate.pdns;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.KeywordSet;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Reports the PowerDNS settings and zone metadata that are not translated, as harmless or as
/// unsupported. The lists cover PowerDNS 4.4 to 5.0.
record PdnsSettings(ImportNotes remarks) {
  private static final KeywordSet TRANSLATED =
      new KeywordSet(
          """
          allow-axfr-ips allow-dnsupdate-from also-notify disable-axfr dnsupdate
          dnsupdate-require-tsig include-dir local-address local-port master only-notify primary
          secondary secondary-do-renotify send-signed-notify slave slave-renotify
          ALLOW-AXFR-FROM ALLOW-DNSUPDATE-FROM ALSO-NOTIFY AXFR-MASTER-TSIG FORWARD-DNSUPDATE
          NSEC3NARROW NSEC3PARAM PRESIGNED SLAVE-RENOTIFY TSIG-ALLOW-AXFR TSIG-ALLOW-DNSUPDATE
          """);

  private static final KeywordSet HARMLESS =
      new KeywordSet(
          """
          8bit-dns allow-notify-from allow-unsigned-* any-to-tcp api api-key autosecondary
          axfr-fetch-timeout axfr-lower-serial *cache-ttl carbon-* chroot config-dir config-name
          consistent-backends control-console daemon default-* delay-notifications direct-dnskey
          direct-dnskey-signature disable-axfr-rectify disable-syslog distributor-threads
          dname-processing dnsproxy-udp-port-range edns-cookie-secret edns-subnet-processing
          enable-gss-tsig enable-lua-record-updates entropy-source forward-dnsupdate forward-notify
          gss-max-contexts guardian ignore-unknown-settings load-modules local-address-nonexist-fail
          local-ipv6 local-ipv6-nonexist-fail log-* logging-* loglevel loglevel-show
          lua-consistent-hashes-* lua-global-include-dir lua-health-checks-* lua-records-* max-*
          member-catalog-group module-dir naptr-additional-processing no-shuffle non-local-bind
          overload-queue-length prevent-self-notification
          protobuf-servers proxy-protocol-maximum-size query-local-address query-local-address6
          query-logging queue-limit receiver-threads resolve-across-zones resolver retrieval-threads
          reuseport rng rrsig-expiry-extend secondary-check-signature-freshness security-poll-suffix
          server-id setgid setuid signing-threads slave-cycle-interval soa-edit-spread socket-dir
          superslave tcp-control-* tcp-fast-open tcp-idle-timeout traceback-handler
          trusted-notification-proxy udp-truncation-threshold upgrade-unknown-types version-string
          webserver webserver-* workaround-11804 write-pid xfr-cycle-interval
          xfr-max-received-mbytes zone-cache-refresh-interval
          API-RECTIFY AXFR-SOURCE CATALOG-HASH GSS-* IXFR NOTIFY-DNSUPDATE PUBLISH-CDNSKEY
          PUBLISH-CDS RFC1123-CONFORMANCE SOA-EDIT SOA-EDIT-API SOA-EDIT-DNSUPDATE X-*
          """);

  /// The settings of backends. The backends themselves are checked through `launch`.
  private static final KeywordSet BACKEND_SETTINGS =
      new KeywordSet(
          """
          bind-* geoip-* gmysql-* godbc-* gpgsql-* gsqlite3-* ldap-* lmdb-* lua2-* pipe-* remote-*
          tinydns-*
          """);

  /// The backends that answer queries with exactly the records that they transfer.
  private static final KeywordSet STATIC_BACKENDS =
      new KeywordSet("bind gmysql godbc gpgsql gsqlite3 lmdb");

  /// The switches that make PowerDNS compute answers for each query.
  private static final KeywordSet DYNAMIC_ANSWERS =
      new KeywordSet(
          "enable-lua-records expand-alias outgoing-axfr-expand-alias svc-autohints views");

  private static final String STEERING_NOTE =
      "ALIAS and LUA records have no effect in a secondary zone. Before you switch over a zone that"
          + " has such records, run: swarmctl zone release --convert-powerdns ZONE";

  private static final String EXPANSION_NOTE =
      "Transfers contain the current addresses instead of ALIAS records, so the addresses would"
          + " never change after the release. Set outgoing-axfr-expand-alias=no, and run swarmctl"
          + " zone transfer for each zone that has ALIAS records.";

  /// The settings that are disabled by an empty value.
  private static final KeywordSet DISABLED_IF_EMPTY =
      new KeywordSet("lua-*-script proxy-protocol-from");

  /// Reports a harmless setting or metadata item, or returns the ways in which it is unsupported.
  Stream<UnsupportedSetting> unsupported(LegacyConfigLine line) {
    var keyword = line.keyword();
    var name = keyword.toLowerCase(Locale.ROOT);
    if (TRANSLATED.contains(keyword)) {
      return Stream.empty();
    }
    if (isHarmless(line)) {
      remarks.addIgnoredSetting(line.place(), name);
      return Stream.empty();
    }
    return switch (name) {
      case "proxy-protocol-from" -> AccessNotes.proxyProtocol(line.place(), line.keyword());
      case "lua-dnsupdate-policy-script" ->
          Stream.of(
              new UnsupportedSetting(
                  line.place(), name, Effect.UPDATE_GRANTS, "replaces the ACLs for updates"));
      case "enable-lua-records", "expand-alias" -> {
        remarks.add(line.place(), STEERING_NOTE);
        yield Stream.empty();
      }
      case "outgoing-axfr-expand-alias" -> {
        remarks.add(line.place(), EXPANSION_NOTE);
        yield Stream.empty();
      }
      case "launch", "svc-autohints", "views" ->
          Stream.of(
              new UnsupportedSetting(
                  line.place(),
                  name,
                  Effect.ZONE,
                  "enables answers that a zone transfer does not contain"));
      default -> Stream.of(UnsupportedSetting.unknown(line.place(), name));
    };
  }

  private static boolean isHarmless(LegacyConfigLine line) {
    var keyword = line.keyword();
    return switch (keyword) {
      case "launch" -> backends(line).allMatch(STATIC_BACKENDS::contains);
      case "ENABLE-LUA-RECORDS", "SIGNALING-ZONE" -> line.value(0).equals("0");
      default ->
          HARMLESS.contains(keyword)
              // Custom SQL can make the answers differ from the transfers.
              || (BACKEND_SETTINGS.contains(keyword) && !keyword.contains("-query"))
              || (DYNAMIC_ANSWERS.contains(keyword) && !isOn(line))
              || (DISABLED_IF_EMPTY.contains(keyword) && line.values().isEmpty());
    };
  }

  /// Returns the backends that `launch` lists, without their instance names.
  static Stream<String> backends(LegacyConfigLine launch) {
    return launch.values().stream().map(backend -> backend.replaceFirst(":.*", ""));
  }

  /// Evaluates a switch. PowerDNS treats every value except `no` and `off` as true, even an empty
  /// value, `false` and `No`.
  static boolean isOn(LegacyConfigLine line) {
    return !line.values().equals(List.of("no")) && !line.values().equals(List.of("off"));
  }
}
