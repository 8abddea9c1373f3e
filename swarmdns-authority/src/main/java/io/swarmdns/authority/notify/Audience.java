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
public record Audience(List<SecondaryServer> servers, Optional<Terms> nameServers) {
  /// Of the setting that concerns NS records, instead of an address.
  public static final String NAME_SERVERS = "ns";

  /// Nobody.
  static final Audience NONE = new Audience(List.of(), Optional.empty());

  public Audience {
    servers = List.copyOf(servers);
  }

  public static Audience of(Settings settings) {
    return new Audience(
        settings.all(Kind.SECONDARY).stream()
            .filter(setting -> !setting.getKey().getName().equals(NAME_SERVERS))
            .map(Audience::server)
            .toList(),
        settings
            .get(Kind.SECONDARY, NAME_SERVERS)
            .map(setting -> Terms.of(setting.getSecondary())));
  }

  private static SecondaryServer server(Setting setting) {
    return new SecondaryServer(
        ServerAddress.parse(setting.getKey().getName()), Terms.of(setting.getSecondary()));
  }

  boolean isEmpty() {
    return servers.isEmpty() && nameServers.isEmpty();
  }

  /// Those that somebody has added for this zone.
  public List<SecondaryServer> of(DomainName zone) {
    return servers.stream().filter(server -> server.terms().concern(zone)).toList();
  }
}
