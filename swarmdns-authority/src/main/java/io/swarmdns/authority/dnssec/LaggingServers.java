package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.ParentLag;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/// Identifies the nodes and secondary servers that can delay the key rollovers of a zone.
public record LaggingServers(Settings cluster, ZoneId zone) {
  /// How long a reachable node may take to apply the log entries that are in flight.
  private static final long CATCH_UP_MILLIS_MAX = 2_000;

  /// Returns the enrolled nodes that answer queries from their own copy of the zone.
  List<String> holders() {
    var group = cluster.group(cluster.placedZone(zone).getGroup());
    return cluster.nodes().entrySet().stream()
        .filter(node -> node.getValue().getRole() != Role.WITNESS)
        .map(node -> node.getKey())
        .filter(
            name -> group.getNodesList().contains(name) || group.getLeavingList().contains(name))
        .toList();
  }

  /// Returns the holders that have not applied the group's log as far as this node. That includes
  /// unreachable nodes, because a node that is cut off from the cluster may still answer resolvers.
  /// Blocks.
  List<String> nodesBehind(GroupContext group) throws InterruptedException {
    long index = group.state().position().index();
    var _ = group.waits().awaitAll(index, CATCH_UP_MILLIS_MAX);
    return holders().stream().filter(node -> group.progress().index(node) < index).toList();
  }

  /// Returns the servers that lagged at the last check, except those that have been removed since.
  public List<String> recorded(SignedZone setting) {
    return existing(setting.getLaggingServersList());
  }

  /// Like [#recorded], and adds the parent zone's servers that still lack a DS change after the
  /// propagation delay.
  public List<String> delaying(SignedZone setting, long nowMillis) {
    var own = recorded(setting);
    if (!setting.hasParentLag()) {
      return own;
    }
    var lag = setting.getParentLag();
    long delayMillis =
        1_000L * SigningPolicyValues.propagationSeconds(cluster.signingPolicy(setting));
    return nowMillis < lag.getSinceMillis() + delayMillis
        ? own
        : Stream.concat(own.stream(), ofParent(cluster, lag).stream()).distinct().toList();
  }

  /// Returns the servers that lack the parent zone's DS records, except those that have been
  /// removed since the last check.
  public static List<String> ofParent(Settings cluster, ParentLag lag) {
    return new LaggingServers(cluster, ZoneId.parse(lag.getParent()))
        .existing(lag.getServersList());
  }

  private List<String> existing(List<String> servers) {
    return servers.stream()
        .filter(server -> holders().contains(server) || isSecondary(server))
        .toList();
  }

  private boolean isSecondary(String server) {
    return NotifySet.of(cluster).of(zone).stream()
        .anyMatch(secondary -> secondary.address().toString().equals(server));
  }

  /// Returns the problem that a lagging server delays the key rollovers of one or more zones.
  public static Problem problem(Settings cluster, String server, List<ZoneId> zones) {
    boolean isNode = cluster.nodes().containsKey(server);
    var more = zones.size() > 1 ? " (and of " + (zones.size() - 1) + " more)" : "";
    var message =
        "the key rollover of %s%s is waiting for %s %s, which was unreachable or out of date at the last check and may still serve old keys or DS records"
            .formatted(zones.getFirst(), more, isNode ? "node" : "secondary server", server);
    var removal =
        ShellCommand.of(isNode ? "swarmctl node remove" : "swarmctl secondary remove", server);
    return new Problem(
            ProblemKind.ROLLOVER_DELAYED,
            message,
            Remedy.of("Repair it or, if it no longer answers queries, run ", removal))
        .about("server " + server);
  }
}
