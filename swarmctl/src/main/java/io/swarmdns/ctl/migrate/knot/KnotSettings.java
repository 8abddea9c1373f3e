package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.KeywordSet;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.LegacyZone.TransferCheck;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Reports the Knot DNS settings that are not translated, as harmless or as unsupported. The lists
/// cover Knot DNS 3.0 to 3.6.
record KnotSettings(ImportNotes remarks) {
  private static final KeywordSet TRANSLATED =
      new KeywordSet(
          """
          acl action address algorithm automatic-acl catalog-role catalog-template catalog-zone
          cert-hostname cert-key comment deny dnssec-signing dnssec-validation domain file id key
          listen master notify protocol quic remote secret storage template tls update-owner
          update-owner-match update-owner-name update-type zonemd-verify
          """);

  /// The sections that contain only harmless settings. A module's section has no effect until a
  /// zone uses the module.
  private static final KeywordSet HARMLESS_SECTIONS =
      new KeywordSet(
          """
          control database dnskey-sync external keystore log mod-* module policy statistics
          submission xdp
          """);

  private static final KeywordSet HARMLESS =
      new KeywordSet(
          """
          adjust-threads answer-rotation async-start background-workers block-notify-after-transfer
          ca-file catalog-group cert-file dbus-event dbus-init-delay ddns-master default-ttl
          disable-any dnssec-metadata-db dnssec-policy ds-push edns-client-subnet
          expire-max-interval expire-min-interval identity ixfr-benevolent ixfr-by-one
          ixfr-from-axfr journal-content journal-db journal-db-mode journal-max-depth
          journal-max-usage kasp-db key-file listen-quic listen-tls listen-xdp master-pin-tolerance
          max-ipv4-udp-payload max-ipv6-udp-payload max-journal-db-size max-journal-depth
          max-journal-usage max-kasp-db-size max-refresh-interval max-tcp-clients max-timer-db-size
          max-udp-payload max-zone-size min-refresh-interval no-edns notify-delay nsid pidfile
          provide-ixfr quic-idle-close-timeout quic-max-clients quic-outbuf-max-size refresh-jitter
          refresh-max-interval refresh-min-interval remote-pool-limit remote-pool-timeout
          remote-retry-delay retry-max-interval retry-min-interval rundir semantic-checks
          serial-modulo serial-policy socket-affinity tcp-fastopen tcp-handshake-timeout
          tcp-idle-timeout tcp-io-timeout tcp-max-clients tcp-remote-io-timeout tcp-reply-timeout
          tcp-reuseport tcp-workers timer-db udp-max-payload udp-max-payload-ipv4
          udp-max-payload-ipv6 udp-workers update-delay user version via zone-db-input
          zone-db-output zone-max-size zonefile-load zonefile-skip zonefile-sync zonemd-generate
          """);

  private static final KeywordSet HARMLESS_MODULES =
      new KeywordSet("mod-cookies mod-dnstap mod-noudp mod-probe mod-rrl mod-stats");

  private static final Map<String, TransferCheck> TRANSFER_CHECKS =
      Map.of("zonemd-verify", TransferCheck.ZONEMD, "dnssec-validation", TransferCheck.DNSSEC);

  /// Reports the settings of a section that affect all zones.
  void checkGlobal(LegacyConfigSection section) {
    Stream<UnsupportedSetting> found =
        switch (section.keyword()) {
          case "server", "key", "remote", "remotes", "acl" ->
              section.settings().stream().flatMap(this::unsupported);
          case "template" -> section.all("global-module").flatMap(this::modules);
          case "zone" -> Stream.empty();
          default ->
              HARMLESS_SECTIONS.contains(section.keyword())
                  ? Stream.empty()
                  : Stream.of(UnsupportedSetting.unknown(section.place(), section.keyword()));
        };
    found.forEach(remarks::addUnsupported);
  }

  /// Reports the settings of a zone, including those from the zone's template.
  void checkZone(String origin, LegacyConfigSection zone) {
    zone.settings().stream()
        .filter(line -> !line.keyword().equals("global-module"))
        .flatMap(this::unsupported)
        .forEach(setting -> remarks.addUnsupported(origin, setting));
  }

  /// Returns the checks of a zone's incoming transfers.
  ///
  /// @param primaries the servers from which the nodes transfer the zone; empty for Knot itself,
  ///   which has already checked the zone, and may have signed it since
  Set<TransferCheck> transferChecks(LegacyConfigSection zone, List<RemoteServer> primaries) {
    var checks = EnumSet.noneOf(TransferCheck.class);
    TRANSFER_CHECKS.forEach((keyword, check) -> {
      if (primaries.isEmpty()) {
        zone.find(keyword).ifPresent(line -> remarks.addIgnoredSetting(line.place(), keyword));
      } else if (zone.value(keyword).equals("on")) {
        checks.add(check);
      }
    });
    return checks;
  }

  /// Reports the settings of a template for the member zones of a catalog.
  void checkMemberTemplate(String catalog, LegacyConfigSection template) {
    checkZone(catalog, template);
    for (var keyword : new TreeSet<>(TRANSFER_CHECKS.keySet())) {
      enabled(template, keyword, "rejects transfers of member zones that the cluster would accept")
          .ifPresent(setting -> remarks.addUnsupported(catalog, setting));
    }
    enabled(template, "dnssec-signing", "signs member zones, which would arrive unsigned")
        .ifPresent(setting -> remarks.addUnsupported(catalog, setting));
    if (template.find("acl").isPresent() || template.find("notify").isPresent()) {
      remarks.add(template.place(), AccessNotes.CATALOG_MEMBERS);
    }
  }

  private static Optional<UnsupportedSetting> enabled(
      LegacyConfigSection section, String keyword, String reason) {
    return section
        .find(keyword)
        .filter(line -> line.value().equals("on"))
        .map(line -> new UnsupportedSetting(line.place(), keyword, Effect.ZONE, reason));
  }

  private Stream<UnsupportedSetting> unsupported(LegacyConfigLine line) {
    var keyword = line.keyword();
    if (keyword.equals("answer-rotation") && line.value(0).matches("(?i)on|true")) {
      remarks.addRotation(line.place(), keyword);
    }
    // Forced awareness of DELEG records changes referrals.
    boolean isHarmlessDeleg =
        keyword.equals("deleg-aware") && line.value(0).matches("(?i)auto|off");
    if (HARMLESS.contains(keyword) || isHarmlessDeleg) {
      remarks.addIgnoredSetting(line.place(), keyword);
      return Stream.empty();
    }
    if (TRANSLATED.contains(keyword) || line.values().isEmpty()) {
      return Stream.empty();
    }
    return switch (keyword) {
      case "module" -> modules(line);
      case "proxy-allowlist" -> AccessNotes.proxyProtocol(line.place(), line.keyword());
      default -> Stream.of(UnsupportedSetting.unknown(line.place(), keyword));
    };
  }

  private Stream<UnsupportedSetting> modules(LegacyConfigLine line) {
    var names = line.values().stream().map(id -> id.replaceFirst("/.*", "")).toList();
    names.stream()
        .filter(HARMLESS_MODULES::contains)
        .forEach(name -> remarks.addIgnoredSetting(line.place(), name));
    return names.stream()
        .filter(name -> !HARMLESS_MODULES.contains(name) && !name.equals(KnotQueryAcls.MODULE))
        .map(name -> new UnsupportedSetting(line.place(), name, Effect.ZONE, effectOf(name)));
  }

  private static String effectOf(String module) {
    return module.equals("mod-onlinesign")
        ? "signs answers but not transfers: switch the zone to dnssec-signing first"
        : "can produce answers that a zone transfer does not contain";
  }
}
