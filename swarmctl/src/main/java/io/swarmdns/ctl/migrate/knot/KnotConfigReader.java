package io.swarmdns.ctl.migrate.knot;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Reads `knot.conf` and its included files into a [LegacyServer].
public final class KnotConfigReader {
  private final ImportNotes remarks = new ImportNotes();
  private final KnotSettings untranslated = new KnotSettings(remarks);
  private final List<LegacyConfigSection> items;
  private final KnotRemotes remotes;
  private final KnotAcls acls;
  private final KnotQueryAcls queryAcls;

  private KnotConfigReader(LegacyConfigFile file) {
    items = KnotParser.of(file);
    remotes = new KnotRemotes(items, remarks);
    boolean isAutomatic =
        all("server").stream()
            .flatMap(server -> server.all("automatic-acl"))
            .reduce((_, later) -> later)
            .filter(line -> line.value().equals("on"))
            .isPresent();
    acls = new KnotAcls(items, remotes, isAutomatic, remarks);
    queryAcls = new KnotQueryAcls(items, remarks);
  }

  public static LegacyServer read(LegacyConfigFile file) {
    return new KnotConfigReader(file).server();
  }

  private List<LegacyConfigSection> all(String word) {
    return items.stream()
        .filter(item -> item.keyword().equals(word) && !item.settings().isEmpty())
        .toList();
  }

  private LegacyServer server() {
    var zones = all("zone").stream().flatMap(zone -> zone(withTemplate(zone)).stream()).toList();
    items.forEach(untranslated::checkGlobal);
    return new LegacyServer(LegacyServer.Software.KNOT, keys(), zones, addresses(), remarks);
  }

  private List<LegacyTsigKey> keys() {
    var keys = new ArrayList<LegacyTsigKey>();
    for (var key : all("key")) {
      LegacyTsigKey.add(
          keys, remarks, key.place(), key.value("id"), key.value("algorithm"), key.value("secret"));
    }
    return keys;
  }

  private List<RemoteServer> addresses() {
    return all("server").stream()
        .flatMap(server -> server.all("listen"))
        .flatMap(line ->
            line.values().stream()
                .filter(address -> !address.startsWith("/"))
                .map(address ->
                    RemoteServer.parseAtSyntax(line.place(), address, 0, "", Optional.empty())))
        .toList();
  }

  /// Returns a zone's settings. Settings that the zone omits are taken from the zone's template.
  private LegacyConfigSection withTemplate(LegacyConfigSection zone) {
    var template =
        zone.find("template")
            .map(line -> template(line, line.value()))
            .or(() -> findTemplate("default"));
    var settings = new ArrayList<LegacyConfigLine>();
    template.stream()
        .flatMap(each -> each.settings().stream())
        .filter(line -> zone.find(line.keyword()).isEmpty())
        .forEach(settings::add);
    settings.addAll(zone.settings());
    return new LegacyConfigSection(zone.place(), zone.keyword(), settings);
  }

  private Optional<LegacyConfigSection> findTemplate(String id) {
    return all("template").stream().filter(each -> each.value("id").equals(id)).findFirst();
  }

  private LegacyConfigSection template(LegacyConfigLine line, String id) {
    return findTemplate(id)
        .orElseThrow(() -> line.place().failure("no template with id " + id + " is defined"));
  }

  private void checkMembers(String origin, LegacyConfigSection catalog, LegacyConfigLine line) {
    for (var id : line.values()) {
      var template = template(line, id);
      untranslated.checkMemberTemplate(origin, template);
      if (!queryAcls.allowed(origin, template).isAnybody()) {
        remarks.addUnsupported(
            origin,
            new UnsupportedSetting(
                line.place(), KnotQueryAcls.MODULE, Effect.ZONE, AccessNotes.RESTRICTS_MEMBERS));
      }
      if (!Set.copyOf(template.values("master")).equals(Set.copyOf(catalog.values("master")))) {
        remarks.addUnsupported(origin, AccessNotes.memberPrimaries(line));
      }
    }
  }

  private Optional<LegacyZone> zone(LegacyConfigSection zone) {
    var origin = ZoneOrigins.canonical(zone.value("domain"));
    if (zone.value("catalog-role").equals("generate")) {
      remarks.skipZone(zone.place(), origin, AccessNotes.producedCatalog("Knot generates"));
      return Optional.empty();
    }
    boolean isSigned = zone.value("dnssec-signing").equals("on");
    boolean isSecondary = !zone.values("master").isEmpty();
    // Transfer a zone that Knot signs from Knot itself, because its primary servers lack the
    // signatures.
    var primaries = isSigned ? List.<RemoteServer>of() : remotes.peers(zone, "master");
    if (isSecondary && !isSigned && primaries.isEmpty()) {
      remarks.skipZone(zone.place(), origin, "the nodes can use none of its primary servers");
      return Optional.empty();
    }
    untranslated.checkZone(origin, zone);
    zone.all("catalog-template").forEach(line -> checkMembers(origin, zone, line));
    var updates = new KnotUpdateAcls(acls, remarks).of(zone);
    if (isSecondary && !(updates.unrestricted().isNobody() && updates.restricted().isEmpty())) {
      remarks.add(zone.place(), AccessNotes.FORWARDED_UPDATES);
    }
    return Optional.of(
        new LegacyZone(
            zone.place(),
            origin,
            primaries,
            zone.value("catalog-role").equals("interpret"),
            isSigned,
            queryAcls.allowed(origin, zone),
            acls.allowed(zone, "transfer"),
            isSecondary ? acls.allowed(zone, "notify") : Requesters.NOBODY,
            isSecondary ? UpdateAcl.NONE : updates,
            new TreeSet<RemoteServer>(remotes.peers(zone, "notify")),
            false,
            Requesters.ANYBODY,
            untranslated.transferChecks(zone, primaries)));
  }
}
