package io.swarmdns.authority.notify;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The notify set (RFC 1996) as configured in the cluster's settings: the servers that receive
/// NOTIFY when zones change.
///
/// @param nameServers the options for also notifying the servers in each zone's NS records; empty
///   if that is disabled
/// @param current supplies the settings with the current ALSO-NOTIFY metadata of the zones
public record NotifySet(
    List<SecondaryServer> servers,
    Optional<NotifyOptions> nameServers,
    Supplier<Settings> current,
    Predicate<ZoneId> isPrivate) {
  /// The name of the secondary server setting that enables NOTIFY to the servers in NS records. All
  /// other such settings are named by an address.
  public static final String NAME_SERVERS = "ns";

  /// Cached, because each server can list a thousand zones.
  private static final SettingsLookup<List<SecondaryServer>> SERVERS =
      new SettingsLookup<>(
          Kind.SECONDARY,
          all ->
              all.stream()
                  .filter(setting -> !setting.getKey().getName().equals(NAME_SERVERS))
                  .map(NotifySet::server)
                  .toList());

  /// The empty notify set.
  static final NotifySet NONE =
      new NotifySet(List.of(), Optional.empty(), () -> Settings.EMPTY, _ -> false);

  public NotifySet {
    servers = List.copyOf(servers);
  }

  public static NotifySet of(Settings settings) {
    return of(() -> settings, settings::isPrivate);
  }

  /// Reads the secondary server settings once, and a zone's metadata whenever it is needed.
  static NotifySet of(Supplier<Settings> current, Predicate<ZoneId> isPrivate) {
    var settings = current.get();
    return new NotifySet(
        settings.lookup(SERVERS),
        settings
            .get(Kind.SECONDARY, NAME_SERVERS)
            .map(setting -> NotifyOptions.of(setting.getSecondary())),
        current,
        isPrivate);
  }

  private static SecondaryServer server(Setting setting) {
    return new SecondaryServer(
        ServerAddress.parse(setting.getKey().getName()), NotifyOptions.of(setting.getSecondary()));
  }

  /// Whether no server is configured, apart from those in zone metadata.
  boolean isEmpty() {
    return servers.isEmpty() && nameServers.isEmpty();
  }

  /// Returns the servers in a zone's ALSO-NOTIFY metadata. As in PowerDNS, their messages are
  /// signed with the zone's first TSIG-ALLOW-AXFR key.
  public static List<SecondaryServer> alsoNotify(Settings settings, ZoneId zone) {
    var metadata = MetadataEntries.of(settings, zone.toString());
    var key =
        metadata.values(MetadataEntries.TRANSFER_KEYS).stream().findFirst().map(DomainName::parse);
    var options = new NotifyOptions(key, List.of(zone), Map.of(), /* includesPrivate= */ false);
    return metadata.values(MetadataEntries.ALSO_NOTIFY).stream()
        .map(address -> new SecondaryServer(ServerAddress.parse(address), options))
        .distinct()
        .toList();
  }

  boolean covers(NotifyOptions options, ZoneId zone) {
    return isPrivate.test(zone) || ZoneSelection.listsPrivateZones(current.get(), zone)
        ? options.coversPrivate(zone)
        : options.covers(zone);
  }

  /// Returns the explicitly configured secondary servers of a zone, without those from NS records.
  /// A server's own setting takes precedence over the zone's metadata.
  public List<SecondaryServer> of(ZoneId zone) {
    var byAddress = new LinkedHashMap<ServerAddress, SecondaryServer>();
    Stream.concat(
            servers.stream().filter(server -> covers(server.options(), zone)),
            alsoNotify(current.get(), zone).stream())
        .forEach(server -> byAddress.putIfAbsent(server.address(), server));
    return List.copyOf(byAddress.values());
  }

  /// Returns the options with which a server is notified of a zone, without resolving the zone's NS
  /// records. Empty if the server must not be notified of that zone.
  Optional<SecondaryServer> find(ServerAddress address, ZoneId zone) {
    return of(zone).stream()
        .filter(server -> server.address().equals(address))
        .findFirst()
        .or(() ->
            nameServers
                .filter(options -> covers(options, zone))
                .map(options -> new SecondaryServer(address, options)));
  }
}
