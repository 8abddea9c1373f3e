package io.swarmdns.admin.access;

import io.swarmdns.admin.node.PlacementHandler;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.DomainName;
import java.util.function.Supplier;

/// What the swarm does where nobody says otherwise.
///
/// @param state the settings as they are
public record ClusterPolicyHandler(Supplier<Settings> state, SettingsWriter settings) {
  private static final int NAME_SERVERS_MAX = 20;

  /// What the sockets of witnesses and backup nodes are good for: see [NodeRoleInterceptor].
  public Sockets sockets() {
    return Sockets.newBuilder().setGuarded(state.get().isGuarded()).build();
  }

  public Done sockets(Actor actor, Sockets wanted) throws InterruptedException {
    settings.change(
        actor.author(),
        now ->
            PlacementHandler.policyChange(
                now, policy -> policy.toBuilder().setGuarded(wanted.getGuarded())));
    return Done.getDefaultInstance();
  }

  public ZoneDefaults zoneDefaults() {
    return state.get().zoneDefaults();
  }

  /// @throws io.grpc.StatusRuntimeException for what is no absolute name
  public Done zoneDefaults(Actor actor, ZoneDefaults wanted) throws InterruptedException {
    if (wanted.getNameServersCount() > NAME_SERVERS_MAX) {
      throw Arguments.invalid("more than " + NAME_SERVERS_MAX + " name servers");
    }
    var checked = wanted.toBuilder().clearNameServers();
    for (var server : wanted.getNameServersList()) {
      checked.addNameServers(Arguments.owner(server, DomainName.ROOT).toString());
    }
    if (!wanted.getContact().isEmpty()) {
      checked.setContact(Arguments.owner(wanted.getContact(), DomainName.ROOT).toString());
    }
    settings.change(
        actor.author(),
        now ->
            PlacementHandler.policyChange(
                now, policy -> policy.toBuilder().setZoneDefaults(checked)));
    return Done.getDefaultInstance();
  }
}
