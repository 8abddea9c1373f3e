package io.swarmdns.ctl.migrate.pdns;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads a PowerDNS configuration into a [LegacyServer]. The input file contains `pdns.conf`
/// followed by the output of `pdnsutil`. That output is needed because PowerDNS keeps its zones and
/// TSIG keys in a database.
public final class PdnsConfigReader {
  private static final Set<String> PRIMARY_KINDS = Set.of("master", "primary");
  private static final Set<String> SECONDARY_KINDS = Set.of("slave", "secondary", "consumer");

  private final PdnsParser config;
  private final LegacyConfigSection settings;
  private final ImportNotes remarks;
  private final PdnsAcls acls;
  private final PdnsSettings untranslated;

  private PdnsConfigReader(LegacyConfigFile file) {
    config = PdnsParser.of(file);
    settings = config.settings();
    remarks = config.remarks();
    acls = new PdnsAcls(config);
    untranslated = new PdnsSettings(remarks);
  }

  public static LegacyServer read(LegacyConfigFile file) {
    return new PdnsConfigReader(file).server();
  }

  private LegacyServer server() {
    if (config.zones().isEmpty()) {
      throw settings
          .place()
          .failure(
              "this file lists no zones, because PowerDNS keeps them in its"
                  + " database: on the old server, write the configuration and the zones"
                  + " to one file, as shown in swarmctl import-config --help");
    }
    var zones = config.zones().stream().flatMap(zone -> zone(zone).stream()).toList();
    settings.settings().stream()
        .flatMap(untranslated::unsupported)
        .forEach(remarks::addUnsupported);
    checkBindBackend();
    int port =
        settings
            .find("local-port")
            .map(line -> RemoteServer.port(line.place(), line.value()))
            .orElse(0);
    var addresses = peers(settings, "local-address", port, "").toList();
    return new LegacyServer(LegacyServer.Software.PDNS, config.keys(), zones, addresses, remarks);
  }

  /// Skips the update grants if any zone could be in the BIND backend. The output of `pdnsutil`
  /// does not name a zone's backend.
  private void checkBindBackend() {
    var reason = "includes the bind backend, which rejects updates of its zones";
    settings
        .find("launch")
        .filter(line -> PdnsSettings.backends(line).anyMatch("bind"::equals))
        .filter(_ -> config.isOn("dnsupdate"))
        .map(line -> new UnsupportedSetting(line.place(), "launch", Effect.UPDATE_GRANTS, reason))
        .ifPresent(remarks::addUnsupported);
  }

  private static Stream<RemoteServer> peers(
      LegacyConfigSection section, String word, int defaultPort, String key) {
    return section
        .all(word)
        .flatMap(line ->
            line.values().stream()
                .filter(text -> !text.isEmpty())
                .map(text -> RemoteServer.parse(line.place(), text, defaultPort, key)));
  }

  private static String firstKey(LegacyConfigSection zone, String kind) {
    return zone.values(kind).stream().map(ZoneOrigins::canonical).findFirst().orElse("");
  }

  private Optional<LegacyZone> zone(LegacyConfigSection zone) {
    var origin = ZoneOrigins.canonical(zone.keyword());
    var obstacle = obstacle(zone);
    if (obstacle.isPresent()) {
      remarks.skipZone(zone.place(), origin, obstacle.get());
      return Optional.empty();
    }
    zone.settings().stream()
        .filter(line -> !PdnsParser.FIELDS.contains(line.keyword()))
        .flatMap(untranslated::unsupported)
        .forEach(setting -> remarks.addUnsupported(origin, setting));
    boolean notifies = notifies(zone);
    var imported =
        new LegacyZone(
            zone.place(),
            origin,
            primaries(zone),
            zone.value(PdnsParser.KIND).equals("consumer"),
            zone.find(PdnsParser.SIGNED).isPresent(),
            Requesters.ANYBODY,
            acls.mayTransfer(zone),
            Requesters.NOBODY,
            updates(zone),
            notifies ? notifyTargets(zone) : Set.of(),
            notifies && notifiesNameServers());
    noteTransfers(imported);
    if (!notifies && imported.primaries().isEmpty()) {
      remarks.add(
          zone.place(),
          "PowerDNS sends no NOTIFY for native zones, or without primary=yes, and such a zone can"
              + " change without a new serial: after each change, and before you release the zone,"
              + " run swarmctl zone transfer ZONE");
    }
    return Optional.of(imported);
  }

  /// Returns the reason why a zone can never be imported.
  private static Optional<String> obstacle(LegacyConfigSection zone) {
    var kind = zone.value(PdnsParser.KIND);
    if (kind.isEmpty()) {
      throw zone.place()
          .failure(
              "the output of 'pdnsutil show-zone "
                  + zone.keyword()
                  + "' is missing after this line");
    }
    if (kind.equals("producer")) {
      return Optional.of(AccessNotes.producedCatalog("PowerDNS produces"));
    }
    return zone.value("NSEC3NARROW").equals("1") && zone.find(PdnsParser.SIGNED).isPresent()
        ? Optional.of(
            "PowerDNS cannot transfer a zone in NSEC3 narrow mode:"
                + " run pdnsutil set-nsec3 without 'narrow', then pdnsutil rectify-zone")
        : Optional.empty();
  }

  private static boolean isSecondary(LegacyConfigSection zone) {
    return SECONDARY_KINDS.contains(zone.value(PdnsParser.KIND));
  }

  /// Returns a zone's primary servers, or an empty list if their data can differ from the data that
  /// PowerDNS serves. That is the case if PowerDNS signs the zone, or never refreshes the zone.
  private List<RemoteServer> primaries(LegacyConfigSection zone) {
    return zone.value(PdnsParser.SIGNED).equals(PdnsParser.SIGNED_BY_PDNS)
            || !config.isOn("secondary", "slave")
        ? List.of()
        : peers(zone, PdnsParser.PRIMARIES, 0, firstKey(zone, "AXFR-MASTER-TSIG")).toList();
  }

  private UpdateAcl updates(LegacyConfigSection zone) {
    if (!isSecondary(zone)) {
      return UpdateAcl.unrestricted(acls.mayUpdate(zone));
    }
    if (config.isOn("dnsupdate") && zone.find("FORWARD-DNSUPDATE").isPresent()) {
      remarks.add(zone.place(), AccessNotes.FORWARDED_UPDATES);
    }
    return UpdateAcl.NONE;
  }

  private boolean notifies(LegacyConfigSection zone) {
    if (isSecondary(zone)) {
      return zone.find("SLAVE-RENOTIFY")
          .map(line -> line.value(0).equals("1"))
          .orElse(config.isOn("secondary-do-renotify", "slave-renotify"));
    }
    return PRIMARY_KINDS.contains(zone.value(PdnsParser.KIND)) && config.isOn("master", "primary");
  }

  private boolean notifiesNameServers() {
    if (!config.assigned().contains("only-notify")
        || Set.copyOf(settings.values("only-notify")).equals(Set.of("0.0.0.0/0", "::/0"))) {
      return true;
    }
    settings
        .find("only-notify")
        .filter(line -> !line.values().isEmpty())
        .ifPresent(line ->
            remarks.add(
                line.place(),
                "only-notify has no equivalent in SwarmDNS, so the servers in the NS records get"
                    + " no NOTIFY: add each server with swarmctl secondary add"));
    return false;
  }

  /// Returns a zone's NOTIFY targets. By default, PowerDNS signs NOTIFY messages with the zone's
  /// first TSIG-ALLOW-AXFR key.
  private Set<RemoteServer> notifyTargets(LegacyConfigSection zone) {
    boolean isSigned = settings.all("send-signed-notify").allMatch(PdnsSettings::isOn);
    var key = isSigned ? firstKey(zone, "TSIG-ALLOW-AXFR") : "";
    return Stream.concat(peers(settings, "also-notify", 0, key), peers(zone, "ALSO-NOTIFY", 0, key))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void noteTransfers(LegacyZone zone) {
    var may = zone.mayTransfer();
    if (!config.keys().isEmpty() && !may.others().isEmpty()) {
      remarks.add(zone.place(), AccessNotes.UNSIGNED_ONLY);
    }
    boolean lacksGrant =
        zone.notifyTargets().stream().anyMatch(peer -> !peer.host().isWithin(may.others()));
    if ((lacksGrant || zone.notifiesNameServers()) && !config.isOn("disable-axfr")) {
      remarks.add(
          zone.place(),
          "PowerDNS also allows transfers to each server that it has just notified:"
              + " check that every secondary server has a grant");
    }
  }
}
