package io.swarmdns.peer.enrolment;

import io.swarmdns.peer.identity.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a node without a cluster joins a cluster, founds one, or waits. The decision is
/// a pure function of its input.
///
/// An empty data directory can mean either a first installation or a lost disk. A cluster is
/// therefore founded only if every founder is waiting and no peer objects.
///
/// One probe round is not enough, because its probes are not simultaneous. A founder could respond
/// that it is waiting and then join a cluster, and the only other member of that cluster could fail
/// before being probed. Two successive rounds must therefore return the same responses from the
/// same processes. A process that has begun to enrol objects to founding for the rest of its
/// lifetime, so equal responses prove that no founder had cluster data between the two rounds.
///
/// @param self this node's entry in the plan
public record BootstrapDecision(BootstrapPlan plan, BootstrapPeer self) {

  /// The node's next bootstrap action.
  public sealed interface Step {}

  /// The node enrols through one of these cluster members.
  public record Join(String rootFingerprint, List<HostPort> members) implements Step {}

  /// The node founds a new cluster.
  public record Found() implements Step {}

  /// The node waits and then probes the peers again.
  public record Wait(String reason) implements Step {}

  /// Returns the peers to probe in each round: all configured peers except this node.
  public List<BootstrapPeer> others() {
    return plan.peers().stream().filter(peer -> !peer.equals(self)).toList();
  }

  /// Chooses the next action from the results of the last two probe rounds.
  ///
  /// @param evidence describes any sign of an earlier cluster on this machine or in its backup
  ///   locations
  /// @param previous the results of the previous round; empty in the first round
  /// @param current the state of each of the [#others]
  public Step next(
      Optional<String> evidence,
      Map<BootstrapPeer, PeerState> previous,
      Map<BootstrapPeer, PeerState> current) {
    var members =
        others().stream().filter(peer -> current.get(peer) instanceof PeerState.Member).toList();
    if (!members.isEmpty()) {
      return join(members, current);
    }
    var reasons =
        Stream.concat(
                objection(evidence, current).stream(),
                others().stream().flatMap(peer -> obstacle(peer, stateOf(peer, current)).stream()))
            .collect(Collectors.joining("; "));
    if (!reasons.isEmpty()) {
      return new Wait(reasons);
    }
    if (!self.equals(plan.firstFounder())) {
      return new Wait(plan.firstFounder().id() + " has not founded the cluster yet");
    }
    boolean confirmed =
        plan.founders().stream()
            .allMatch(peer -> Objects.equals(previous.get(peer), current.get(peer)));
    return confirmed ? new Found() : new Wait("confirming that no founder has cluster data");
  }

  /// Returns this node's reason, if any, why a new cluster must not be founded. The reason is sent
  /// to peers that probe this node, because the first founder may be unable to reach a member that
  /// this node can reach.
  public Optional<String> objection(
      Optional<String> evidence, Map<BootstrapPeer, PeerState> current) {
    return others().stream()
        .flatMap(peer -> membership(peer, stateOf(peer, current)).stream())
        .findFirst()
        .or(() -> evidence)
        .or(() ->
            !plan.mayFound() && plan.founders().contains(self)
                ? Optional.of("swarm.bootstrap.found is false")
                : Optional.empty());
  }

  private static Step join(List<BootstrapPeer> members, Map<BootstrapPeer, PeerState> current) {
    var clusters = members.stream().map(peer -> stateOf(peer, current)).distinct().toList();
    if (clusters.size() == 1 && clusters.getFirst() instanceof PeerState.Member(var root)) {
      return new Join(root, members.stream().map(BootstrapPeer::address).toList());
    }
    return new Wait(
        "the peers "
            + members.stream().map(BootstrapPeer::id).toList()
            + " belong to different clusters; stop the nodes of the wrong cluster");
  }

  private static Optional<String> membership(BootstrapPeer peer, PeerState state) {
    return switch (state) {
      case PeerState.Member _ -> Optional.of(peer.id() + " is a cluster member");
      case PeerState.UnverifiedMember(var reason) ->
          Optional.of(peer.id() + " is a cluster member, but cannot be joined: " + reason);
      case PeerState.Waiting _, PeerState.Unreachable _ -> Optional.empty();
    };
  }

  private Optional<String> obstacle(BootstrapPeer peer, PeerState state) {
    return switch (state) {
      // Reported by objection().
      case PeerState.Member _, PeerState.UnverifiedMember _ -> Optional.empty();
      case PeerState.Unreachable(var reason) ->
          plan.founders().contains(peer)
              ? Optional.of("founder " + peer.id() + " at " + peer.address() + ": " + reason)
              : Optional.empty();
      case PeerState.Waiting waiting when !waiting.peer().equals(peer.id()) ->
          Optional.of(
              "the node at "
                  + peer.address()
                  + " is "
                  + waiting.peer()
                  + ", but "
                  + peer.id()
                  + " is configured for that address");
      case PeerState.Waiting waiting when !waiting.founders().equals(plan.founderList()) ->
          Optional.of(
              "the founder lists differ: %s has %s, but this node has %s"
                  .formatted(peer.id(), waiting.founders(), plan.founderList()));
      case PeerState.Waiting waiting ->
          waiting.objection().map(objection -> peer.id() + " reports: " + objection);
    };
  }

  private static PeerState stateOf(BootstrapPeer peer, Map<BootstrapPeer, PeerState> round) {
    return Objects.requireNonNull(round.get(peer), "a round must probe every peer");
  }
}
