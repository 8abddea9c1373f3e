package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Optional;

/// Who is told when zones change, as the swarm's settings say.
///
/// @param nameServers of which zones the servers in the NS records are told, too; empty: of none
public record NotifySet(List<SecondaryServer> servers, Optional<NotifyOptions> nameServers) {
  /// Of the setting that concerns NS records, instead of an address.
  public static final String NAME_SERVERS = "ns";

  /// Nobody.
  static final NotifySet NONE = new NotifySet(List.of(), Optional.empty());

  public NotifySet {
    servers = List.copyOf(servers);
  }

  public static NotifySet of(Settings settings) {
    return new NotifySet(
        settings.all(Kind.SECONDARY).stream()
            .filter(setting -> !setting.getKey().getName().equals(NAME_SERVERS))
            .map(NotifySet::server)
            .toList(),
        settings
            .get(Kind.SECONDARY, NAME_SERVERS)
            .map(setting -> NotifyOptions.of(setting.getSecondary())));
  }

  private static SecondaryServer server(Setting setting) {
    return new SecondaryServer(
        ServerAddress.parse(setting.getKey().getName()), NotifyOptions.of(setting.getSecondary()));
  }

  boolean isEmpty() {
    return servers.isEmpty() && nameServers.isEmpty();
  }

  /// Those that somebody has added for this zone.
  public List<SecondaryServer> of(DomainName zone) {
    return servers.stream().filter(server -> server.options().covers(zone)).toList();
  }
}
