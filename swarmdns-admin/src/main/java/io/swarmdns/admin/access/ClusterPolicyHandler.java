package io.swarmdns.admin.access;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.DomainName;

/// Reads and changes two cluster-wide policies: the restrictions on witnesses and backup nodes, and
/// the defaults for new zones.
public record ClusterPolicyHandler(AdminContext context) {
  private static final int NAME_SERVERS_MAX = 20;

  /// Returns whether admin calls are restricted on witnesses and backup nodes; see
  /// [NodeRoleInterceptor].
  public Sockets sockets() {
    return Sockets.newBuilder().setGuarded(context.clusterSettings().isGuarded()).build();
  }

  public Done setSockets(Actor actor, Sockets wanted) throws InterruptedException {
    if (!wanted.getGuarded()) {
      throw Arguments.invalid(
          "the admin sockets of witnesses and backup nodes cannot be opened; use a primary node, or an identity from swarmctl admin create");
    }
    return context.changeIfNeeded(
        actor, now -> SettingsChanges.policy(now, policy -> policy.setGuarded(true)));
  }

  public ZoneDefaults zoneDefaults() {
    return context.clusterSettings().zoneDefaults();
  }

  /// @throws io.grpc.StatusRuntimeException if a name server or the contact is not a valid domain
  ///   name, or if there are too many name servers
  public Done setZoneDefaults(Actor actor, ZoneDefaults wanted) throws InterruptedException {

    return context.changeIfNeeded(
        actor,
        now ->
            SettingsChanges.policy(now, policy -> policy.setZoneDefaults(validate(now, wanted))));
  }

  public static ZoneDefaults validate(Settings now, ZoneDefaults wanted) {
    if (wanted.getNameServersCount() > NAME_SERVERS_MAX) {
      throw Arguments.invalid("too many default name servers; the limit is " + NAME_SERVERS_MAX);
    }
    var checked = wanted.toBuilder().clearNameServers().clearProtect();
    if ((wanted.hasProtect() ? wanted : now.zoneDefaults()).getProtect()) {
      checked.setProtect(true);
    }
    addSigning(now, wanted, checked);
    for (var server : wanted.getNameServersList()) {
      checked.addNameServers(Arguments.owner(server, DomainName.ROOT).toString());
    }
    if (!wanted.getContact().isEmpty()) {
      checked.setContact(Arguments.mailbox(wanted.getContact(), DomainName.ROOT).toString());
    }
    return checked.build();
  }

  /// A client that does not know the fields must not clear them.
  private static void addSigning(Settings now, ZoneDefaults wanted, ZoneDefaults.Builder checked) {
    var chosen = wanted.hasSign() ? wanted : now.zoneDefaults();
    var policy = wanted.getSigningPolicy();
    checked.clearSign().clearSigningPolicy();
    if (!chosen.getSign()) {
      if (!policy.isEmpty()) {
        throw Arguments.invalid("a DNSSEC policy for new zones requires --sign, or sign: true");
      }
      return;
    }
    Arguments.requireSigningPolicy(now, policy);
    var name = policy.isEmpty() ? chosen.getSigningPolicy() : policy;
    checked.setSign(true).setSigningPolicy(DefaultSigning.namesStoredPolicy(name) ? name : "");
  }
}
