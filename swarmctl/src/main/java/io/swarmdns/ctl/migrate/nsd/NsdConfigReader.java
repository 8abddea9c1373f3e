package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyTsigKey;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.PrimarySource.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads `nsd.conf` and its included files into a [LegacyServer].
public final class NsdConfigReader {
  private static final Set<String> TRANSFER_KINDS = Set.of("AXFR", "UDP");

  private final ImportNotes remarks = new ImportNotes();
  private final NsdAcls acls = new NsdAcls(remarks);
  private final NsdSettings untranslated = new NsdSettings(remarks);
  private final List<LegacyConfigSection> sections;
  private final NsdPatterns patterns;
  private final LegacyConfigFile file;

  private NsdConfigReader(LegacyConfigFile file) {
    this.file = file;
    sections = NsdParser.of(file);
    patterns = new NsdPatterns(all("pattern"));
  }

  public static LegacyServer read(LegacyConfigFile file) {
    return new NsdConfigReader(file).server();
  }

  private List<LegacyConfigSection> all(String word) {
    return sections.stream().filter(section -> section.keyword().equals(word)).toList();
  }

  /// Merges the sections with this keyword, which NSD allows to be repeated.
  private LegacyConfigSection merged(String word) {
    var settings = all(word).stream().flatMap(each -> each.settings().stream()).toList();
    return new LegacyConfigSection(file.at(1), word, settings);
  }

  private LegacyServer server() {
    var server = merged("server");
    var added = new NsdZoneList(file, patterns, remarks).read(server);
    var zones =
        Stream.concat(all("zone").stream(), added.stream())
            .map(patterns::expand)
            .flatMap(zone -> zone(zone).stream())
            .toList();
    Stream.of("server", "key", "remote-control", "tls-auth", "dnstap", "verify")
        .map(this::merged)
        .flatMap(untranslated::unsupported)
        .forEach(remarks::addUnsupported);
    return new LegacyServer(LegacyServer.Software.NSD, keys(), zones, addresses(server), remarks);
  }

  private List<LegacyTsigKey> keys() {
    var keys = new ArrayList<LegacyTsigKey>();
    for (var key : all("key")) {
      var algorithm = key.value("algorithm");
      LegacyTsigKey.add(
          keys,
          remarks,
          key.place(),
          key.value("name"),
          algorithm.isEmpty() ? "hmac-sha256" : algorithm,
          key.value("secret"));
    }
    return keys;
  }

  private static List<RemoteServer> addresses(LegacyConfigSection server) {
    int defaultPort =
        server.find("port").map(line -> RemoteServer.port(line.place(), line.value())).orElse(0);
    return server.settings().stream()
        .filter(setting -> Set.of("ip-address", "interface").contains(setting.keyword()))
        .filter(setting -> setting.value().matches("[0-9a-fA-F:.]+(@\\d+)?"))
        .map(setting ->
            RemoteServer.parseAtSyntax(
                setting.place(), setting.value(), defaultPort, "", Optional.empty()))
        .toList();
  }

  private static String key(String text) {
    return text.isEmpty() || text.equals("NOKEY") ? "" : ZoneOrigins.canonical(text);
  }

  private static RemoteServer notifyTarget(LegacyConfigLine line) {
    return RemoteServer.parseAtSyntax(
        line.place(), line.value(), 0, key(line.value(1)), Optional.empty());
  }

  private Optional<LegacyZone> zone(LegacyConfigSection zone) {
    var name = zone.value("name");
    if (name.isEmpty()) {
      throw zone.place().failure("this zone has no 'name:' setting");
    }
    var origin = ZoneOrigins.canonical(name);
    if (zone.value("catalog").equals("producer")) {
      remarks.skipZone(zone.place(), origin, AccessNotes.producedCatalog("NSD produces"));
      return Optional.empty();
    }
    var primaries = zone.all("request-xfr").flatMap(line -> primary(line).stream()).toList();
    if (primaries.isEmpty() && zone.find("request-xfr").isPresent()) {
      remarks.skipZone(zone.place(), origin, "the nodes can use none of its primary servers");
      return Optional.empty();
    }
    check(origin, zone);
    zone.find("catalog-member-pattern").ifPresent(line -> checkMembers(origin, zone, line));
    return Optional.of(
        new LegacyZone(
            zone.place(),
            origin,
            primaries,
            zone.value("catalog").equals("consumer"),
            false,
            mayQuery(zone),
            acls.of(zone, "provide-xfr"),
            primaries.isEmpty() ? Requesters.NOBODY : acls.of(zone, "allow-notify"),
            UpdateAcl.NONE,
            zone.all("notify")
                .map(NsdConfigReader::notifyTarget)
                .collect(Collectors.toCollection(TreeSet::new)),
            false));
  }

  /// Reports the settings of a zone, or of a catalog's member zones, that are not translated.
  private void check(String origin, LegacyConfigSection zone) {
    Stream.concat(untranslated.unsupported(zone), verifier(zone).stream())
        .forEach(setting -> remarks.addUnsupported(origin, setting));
    acls.checkRanges(origin, zone, "allow-query", Effect.ZONE);
    acls.checkRanges(origin, zone, "provide-xfr", Effect.TRANSFER_GRANTS);
    acls.checkRanges(origin, zone, "allow-notify", Effect.NOTIFY_GRANTS);
    Stream.concat(zone.all("provide-xfr"), zone.all("allow-query"))
        .filter(line -> line.value(1).equals("NOKEY") && !all("key").isEmpty())
        .forEach(line -> remarks.add(line.place(), AccessNotes.UNSIGNED_ONLY));
  }

  private void checkMembers(String origin, LegacyConfigSection catalog, LegacyConfigLine pattern) {
    var members = patterns.expand(patterns.named(pattern));
    check(origin, members);
    members
        .find("allow-query")
        .filter(_ -> !mayQuery(members).isAnybody())
        .map(line ->
            new UnsupportedSetting(
                line.place(), line.keyword(), Effect.ZONE, AccessNotes.RESTRICTS_MEMBERS))
        .ifPresent(setting -> remarks.addUnsupported(origin, setting));
    if (!Set.copyOf(members.values("request-xfr"))
        .equals(Set.copyOf(catalog.values("request-xfr")))) {
      remarks.addUnsupported(origin, AccessNotes.memberPrimaries(pattern));
    }
    if (members.find("provide-xfr").isPresent() || members.find("notify").isPresent()) {
      remarks.add(pattern.place(), AccessNotes.CATALOG_MEMBERS);
    }
  }

  private Requesters mayQuery(LegacyConfigSection zone) {
    return zone.find("allow-query").isEmpty() ? Requesters.ANYBODY : acls.of(zone, "allow-query");
  }

  /// Returns the external program that must accept each incoming transfer of a zone.
  private Optional<UnsupportedSetting> verifier(LegacyConfigSection zone) {
    var verify = merged("verify");
    var choice = zone.find("verify-zone").or(() -> verify.find("verify-zones"));
    boolean isVerified =
        verify.value("enable").equals("yes")
            && zone.find("request-xfr").isPresent()
            && choice.filter(line -> line.value().equals("no")).isEmpty();
    var reason = "rejects transfers that the cluster would accept";
    return zone.find("verifier")
        .or(() -> verify.find("verifier"))
        .filter(_ -> isVerified)
        .map(line -> new UnsupportedSetting(line.place(), line.keyword(), Effect.ZONE, reason));
  }

  private Optional<RemoteServer> primary(LegacyConfigLine line) {
    int at = TRANSFER_KINDS.contains(line.value()) ? 1 : 0;
    var tls = line.value(at + 2);
    var trust = tls.isEmpty() ? Optional.<Trust>empty() : trust(tls);
    if (!tls.isEmpty() && trust.isEmpty()) {
      remarks.add(
          line.place(),
          "this primary server is skipped: no tls-auth section named "
              + tls
              + " has an auth-domain-name");
      return Optional.empty();
    }
    return Optional.of(
        RemoteServer.parseAtSyntax(
            line.place(), line.value(at), 0, key(line.value(at + 1)), trust));
  }

  private Optional<Trust> trust(String name) {
    return all("tls-auth").stream()
        .filter(section -> section.value("name").equals(name))
        .map(section -> section.value("auth-domain-name"))
        .filter(domain -> !domain.isEmpty())
        .map(domain -> Trust.newBuilder().setName(domain).build())
        .findFirst();
  }
}
