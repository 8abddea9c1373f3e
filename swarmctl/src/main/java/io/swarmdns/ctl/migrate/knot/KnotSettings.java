package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.KeywordSet;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports the Knot DNS settings that are not translated, as harmless or as unsupported. The lists
/// cover Knot DNS 3.0 to 3.5.
record KnotSettings(ImportNotes remarks) {
  private static final KeywordSet TRANSLATED =
      new KeywordSet(
          """
          acl action address algorithm automatic-acl catalog-role catalog-template catalog-zone
          cert-hostname cert-key comment deny dnssec-signing domain file id key listen master notify
          protocol quic remote secret storage template tls update-owner update-owner-match
          update-owner-name update-type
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
          dnssec-policy dnssec-validation ds-push edns-client-subnet expire-max-interval
          expire-min-interval identity ixfr-benevolent ixfr-by-one ixfr-from-axfr journal-content
          journal-max-depth journal-max-usage key-file listen-quic listen-tls master-pin-tolerance
          no-edns notify-delay nsid pidfile provide-ixfr quic-idle-close-timeout quic-max-clients
          quic-outbuf-max-size refresh-max-interval refresh-min-interval remote-pool-limit
          remote-pool-timeout remote-retry-delay retry-max-interval retry-min-interval rundir
          semantic-checks serial-modulo serial-policy socket-affinity tcp-fastopen tcp-idle-timeout
          tcp-io-timeout tcp-max-clients tcp-remote-io-timeout tcp-reuseport tcp-workers
          udp-max-payload udp-max-payload-ipv4 udp-max-payload-ipv6 udp-workers update-delay user
          version via zone-db-input zone-db-output zone-max-size zonefile-load zonefile-skip
          zonefile-sync zonemd-generate zonemd-verify
          """);

  private static final KeywordSet HARMLESS_MODULES =
      new KeywordSet("mod-cookies mod-dnstap mod-noudp mod-probe mod-rrl mod-stats");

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
    if (!zone.values("master").isEmpty()) {
      enabled(zone, "dnssec-validation", "rejects transfers that the cluster would accept")
          .ifPresent(setting -> remarks.addUnsupported(origin, setting));
    }
  }

  /// Reports the settings of a template for the member zones of a catalog.
  void checkMemberTemplate(String catalog, LegacyConfigSection template) {
    checkZone(catalog, template);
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
    if (HARMLESS.contains(keyword)) {
      remarks.addIgnoredSetting(line.place(), keyword);
      return Stream.empty();
    }
    if (TRANSLATED.contains(keyword) || line.values().isEmpty()) {
      return Stream.empty();
    }
    return switch (keyword) {
      case "module" -> modules(line);
      case "proxy-allowlist" -> AccessNotes.proxyProtocol(line);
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
