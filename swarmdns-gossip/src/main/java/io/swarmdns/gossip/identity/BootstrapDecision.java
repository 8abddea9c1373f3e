package io.swarmdns.gossip.identity;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a node without a cluster joins one, founds one, or waits. Pure: the same input
/// gives the same step.
///
/// An empty data directory does not tell a first installation from a lost disk. So a cluster is
/// founded only if every founder is waiting and no peer objects. Probes are not simultaneous: a
/// founder could answer, then join a cluster whose last member is lost before its own probe. So two
/// successive rounds must give the same answers from the same processes. A process never withdraws
/// the objection that its enrolment has begun, so all founders were empty between the two rounds.
///
/// @param self this node's entry in the plan
public record BootstrapDecision(BootstrapPlan plan, BootstrapPeer self) {

  /// What the node does next.
  public sealed interface Step {}

  /// Enrols at one of these members.
  public record Join(String rootFingerprint, List<HostPort> members) implements Step {}

  /// Founds the cluster.
  public record Found() implements Step {}

  /// Probes the peers again after a pause.
  public record Wait(String reason) implements Step {}

  /// The peers that each round probes.
  public List<BootstrapPeer> others() {
    return plan.peers().stream().filter(peer -> !peer.equals(self)).toList();
  }

  /// @param evidence of an earlier cluster on this machine or in its backup locations
  /// @param previous the round before; empty in the first round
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
    return confirmed ? new Found() : new Wait("confirming that all founders are empty");
  }

  /// This node's own reason why no cluster may be founded. Peers that probe this node receive it,
  /// because the first founder may be unable to reach a member that this node reaches.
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
      case PeerState.Member _, PeerState.UnverifiedMember _ -> Optional.empty(); // an objection
      case PeerState.Unreachable(var reason) ->
          plan.founders().contains(peer)
              ? Optional.of("founder " + peer.id() + " at " + peer.address() + ": " + reason)
              : Optional.empty();
      case PeerState.Waiting waiting when !waiting.peer().equals(peer.id()) ->
          Optional.of(peer.address() + " is " + waiting.peer() + ", not " + peer.id());
      case PeerState.Waiting waiting when !waiting.founders().equals(plan.founderList()) ->
          Optional.of(
              "%s has the founders %s, but this node has %s"
                  .formatted(peer.id(), waiting.founders(), plan.founderList()));
      case PeerState.Waiting waiting ->
          waiting.objection().map(objection -> peer.id() + " reports: " + objection);
    };
  }

  private static PeerState stateOf(BootstrapPeer peer, Map<BootstrapPeer, PeerState> round) {
    return Objects.requireNonNull(round.get(peer), "a round must probe every peer");
  }
}
