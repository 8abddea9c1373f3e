package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.LogNode;
import io.swarmdns.authority.placement.MemberStep;
import io.swarmdns.authority.placement.VoterPlacement;
import io.swarmdns.proto.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// An independent implementation of the rules of [VoterPlacement]. It computes the steps that are
/// allowed in a situation. If several steps are equally good, all of them are allowed.
///
/// @param nodes all enrolled nodes
/// @param voters the peer IDs of the voters
/// @param listeners the peer IDs of the non-voting members
/// @param leader the peer ID of one of the voters
record VoterPlacementModel(
    List<LogNode> nodes, Set<String> voters, Set<String> listeners, String leader, int wanted) {

  VoterPlacementModel {
    nodes = List.copyOf(nodes);
    voters = new TreeSet<>(voters);
    listeners = new TreeSet<>(listeners);
  }

  /// Returns the steps of the highest-priority rule that applies; empty if no change is needed.
  Set<MemberStep> allowed() {
    return Stream.<Supplier<Set<MemberStep>>>of(
            this::admissions,
            this::replacements,
            this::removalsOfVoters,
            this::removalsOfListeners,
            this::swaps,
            this::drainDemotions,
            this::promotions,
            this::successorPromotions,
            this::demotions,
            this::swapsForSpread)
        .map(Supplier::get)
        .filter(steps -> !steps.isEmpty())
        .findFirst()
        .orElse(Set.of());
  }

  private Set<MemberStep> admissions() {
    Set<MemberStep> steps = new HashSet<>();
    var members = members();
    for (var node : nodes) {
      boolean isNews = members.stream().noneMatch(member -> isLater(member, node.peerId()));
      if (isAlive(node) && !members.contains(node.peerId()) && isNews) {
        steps.add(new MemberStep.AddListener(node.peerId()));
      }
    }
    return steps;
  }

  private Set<MemberStep> replacements() {
    Set<MemberStep> steps = new HashSet<>();
    for (String voter : otherVoters()) {
      if (isGone(voter)) {
        successors(voter)
            .forEach(peer -> steps.add(exchange(new MemberStep.Replace(voter, peer), peer)));
      }
    }
    return steps;
  }

  /// A voter is removed without a successor only if an operator has drained or removed its node, or
  /// if the node's new incarnation already votes. Otherwise a node that lost its log replaces its
  /// own old incarnation.
  private Set<MemberStep> removalsOfVoters() {
    Set<MemberStep> steps = new HashSet<>();
    for (String voter : otherVoters()) {
      boolean mayGo =
          enrolled(voter)
              .map(node -> node.draining() || voters.contains(node.peerId()))
              .orElse(true);
      if (isGone(voter) && mayGo && hasQuorum(without(voter))) {
        steps.add(new MemberStep.Remove(voter));
      }
    }
    return steps;
  }

  private Set<MemberStep> removalsOfListeners() {
    Set<MemberStep> steps = new HashSet<>();
    listeners.stream().filter(this::isGone).forEach(peer -> steps.add(new MemberStep.Remove(peer)));
    return steps;
  }

  private Set<MemberStep> swaps() {
    Set<MemberStep> steps = new HashSet<>();
    for (String voter : otherVoters()) {
      boolean leaves =
          member(voter)
              .filter(node ->
                  isLeaving(voter) || node.silentForMillis() >= VoterPlacement.REPLACE_AFTER_MILLIS)
              .isPresent();
      if (leaves) {
        successors(voter)
            .forEach(peer -> steps.add(exchange(new MemberStep.Swap(voter, peer), peer)));
      }
    }
    return steps;
  }

  /// No step may replace half of the voters, so the successor of one of two is promoted first.
  private MemberStep exchange(MemberStep inOneStep, String successor) {
    return voters.size() == 2 ? new MemberStep.Promote(successor) : inOneStep;
  }

  /// Never increases an odd number of voters unless there are enough candidates to reach the next
  /// odd number.
  private Set<MemberStep> promotions() {
    int nextOdd = voters.size() + (voters.size() % 2 == 0 ? 1 : 2);
    return voters.size() < wanted && nextOdd <= voters.size() + candidates().size()
        ? promotions(voters, candidates())
        : Set.of();
  }

  /// Promotes a successor for a leaving leader. Only a primary node qualifies, because it must be
  /// able to lead.
  private Set<MemberStep> successorPromotions() {
    boolean hasHeir =
        without(leader).stream()
            .map(this::member)
            .flatMap(Optional::stream)
            .anyMatch(node -> isAlive(node) && !node.draining() && node.role() == Role.PRIMARY);
    var able = candidates().stream().filter(node -> node.role() == Role.PRIMARY).toList();
    return isLeaving(leader) && !hasHeir ? promotions(without(leader), able) : Set.of();
  }

  private Set<MemberStep> promotions(Set<String> others, List<LogNode> able) {
    Set<MemberStep> steps = new HashSet<>();
    best(others, able).forEach(peer -> steps.add(new MemberStep.Promote(peer)));
    return steps;
  }

  /// Demotes draining voters only if the cluster would lose its majority once all leaving nodes
  /// have stopped.
  private Set<MemberStep> drainDemotions() {
    long toLeave = otherVoters().stream().filter(this::isLeaving).count();
    return 2 * toLeave < voters.size()
        ? Set.of()
        : demotions(
            otherVoters().stream()
                .filter(voter -> member(voter).filter(LogNode::draining).isPresent())
                .toList());
  }

  private Set<MemberStep> demotions() {
    return voters.size() <= wanted || isLeaving(leader) ? Set.of() : demotions(otherVoters());
  }

  private Set<MemberStep> demotions(Collection<String> able) {
    var may = new ArrayList<String>();
    able.stream().filter(voter -> hasQuorum(without(voter))).forEach(may::add);
    if (may.stream().anyMatch(this::isLeaving)) {
      may.removeIf(voter -> !isLeaving(voter));
    }
    long longest = may.stream().mapToLong(this::silentMillis).max().orElse(0);
    Set<MemberStep> steps = new HashSet<>();
    may.stream()
        .filter(voter -> silentMillis(voter) == longest)
        .forEach(voter -> steps.add(new MemberStep.Demote(voter)));
    return steps;
  }

  /// Returns the swaps that spread the voters more evenly over the regions.
  private Set<MemberStep> swapsForSpread() {
    Set<MemberStep> steps = new HashSet<>();
    if (!allRegionsKnown()) {
      return steps;
    }
    long before = unevenness(otherVoters(), member(leader).orElseThrow());
    for (String voter : otherVoters()) {
      for (var node : candidates()) {
        if (unevenness(without(voter), node) < before) {
          steps.add(new MemberStep.Swap(voter, node.peerId()));
        }
      }
    }
    return steps;
  }

  /// Returns the maximum number of regions that the current number of voters can cover, by trying
  /// all combinations of eligible nodes.
  int mostRegions() {
    var able = new ArrayList<>(otherVoters());
    candidates().forEach(node -> able.add(node.peerId()));
    int most = 0;
    for (int chosen = 0; chosen < 1 << able.size(); chosen++) {
      if (Integer.bitCount(chosen) == voters.size() - 1) {
        Set<String> votes = new HashSet<>(Set.of(leader));
        for (int i = 0; i < able.size(); i++) {
          if ((chosen >> i & 1) == 1) {
            votes.add(able.get(i));
          }
        }
        most = Math.max(most, regions(votes).size());
      }
    }
    return most;
  }

  /// Returns the number of regions that have a voter.
  int regionCount() {
    return regions(voters).size();
  }

  boolean allRegionsKnown() {
    return voters.stream()
        .map(this::member)
        .allMatch(node -> node.filter(it -> isAlive(it) || !it.region().isEmpty()).isPresent());
  }

  /// The situation after a step.
  VoterPlacementModel after(MemberStep step) {
    var votes = new TreeSet<>(voters);
    var others = new TreeSet<>(listeners);
    switch (step) {
      case MemberStep.AddListener(String peer) -> move(peer, Set.of(), others);
      case MemberStep.Promote(String peer) -> move(peer, others, votes);
      case MemberStep.Replace(String voter, String listener) -> {
        move(listener, others, votes);
        move(voter, votes, new TreeSet<>());
      }
      case MemberStep.Swap(String voter, String listener) -> {
        move(listener, others, votes);
        move(voter, votes, others);
      }
      case MemberStep.Demote(String peer) -> move(peer, votes, others);
      case MemberStep.Remove(String peer) ->
          move(peer, votes.contains(peer) ? votes : others, new TreeSet<>());
    }
    return new VoterPlacementModel(nodes, votes, others, leader, wanted);
  }

  private static void move(String peer, Set<String> from, Set<String> to) {
    if (!from.isEmpty() && !from.remove(peer) || !to.add(peer)) {
      throw new InvariantViolation(
          "impossible step: moving " + peer + " from " + from + " to " + to);
    }
  }

  private Set<String> successors(String voter) {
    return best(without(voter), candidates());
  }

  /// Returns the candidates that spread the voters most evenly over the regions. Among these,
  /// primary nodes are preferred.
  private Set<String> best(Set<String> others, List<LogNode> able) {
    long evenest =
        able.stream().mapToLong(node -> unevenness(others, node)).min().orElse(Long.MAX_VALUE);
    var best = able.stream().filter(node -> unevenness(others, node) == evenest).toList();
    boolean hasPrimary = best.stream().anyMatch(node -> node.role() == Role.PRIMARY);
    Set<String> peers = new TreeSet<>();
    best.stream()
        .filter(node -> !hasPrimary || node.role() == Role.PRIMARY)
        .forEach(node -> peers.add(node.peerId()));
    return peers;
  }

  /// Returns the sum of the squared voter counts per region, which is lowest for the most even
  /// spread.
  private long unevenness(Set<String> others, LogNode one) {
    Map<String, Long> votes = new HashMap<>();
    votes.merge(one.region(), 1L, Long::sum);
    for (String other : others) {
      member(other).ifPresent(node -> votes.merge(node.region(), 1L, Long::sum));
    }
    return votes.values().stream().mapToLong(count -> count * count).sum();
  }

  /// Returns the nodes that are eligible for promotion.
  private List<LogNode> candidates() {
    return nodes.stream()
        .filter(node -> listeners.contains(node.peerId()))
        .filter(node -> node.role() != Role.BACKUP && !node.draining())
        .filter(node -> isAlive(node) && node.caughtUp() && node.responsive())
        .filter(node -> node.aliveForMillis() >= VoterPlacement.PROMOTE_AFTER_MILLIS)
        .toList();
  }

  private Set<String> members() {
    var members = new TreeSet<>(voters);
    members.addAll(listeners);
    return members;
  }

  private Set<String> otherVoters() {
    return without(leader);
  }

  private Set<String> without(String voter) {
    var others = new TreeSet<>(voters);
    others.remove(voter);
    return others;
  }

  /// Whether more than half of the peers are alive and respond to the leader.
  private boolean hasQuorum(Set<String> peers) {
    long alive =
        peers.stream()
            .filter(
                peer -> member(peer).filter(node -> isAlive(node) && node.responsive()).isPresent())
            .count();
    return 2 * alive > peers.size();
  }

  private static boolean isAlive(LogNode node) {
    return node.silentForMillis() == 0 && !node.peerId().isEmpty();
  }

  /// Returns the node that currently has this peer ID.
  private Optional<LogNode> member(String peer) {
    for (var node : nodes) {
      if (node.peerId().equals(peer)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /// Returns the node named in the peer ID, regardless of its current incarnation.
  private Optional<LogNode> enrolled(String peer) {
    return nodes.stream().filter(node -> node.node().equals(name(peer))).findFirst();
  }

  /// Whether the peer's node was removed or has a newer incarnation.
  private boolean isGone(String peer) {
    return enrolled(peer).map(node -> isLater(node.peerId(), peer)).orElse(true);
  }

  private boolean isLeaving(String peer) {
    return member(peer)
        .map(node -> node.draining() || node.role() == Role.BACKUP)
        .orElseGet(() -> isGone(peer));
  }

  private long silentMillis(String peer) {
    return member(peer).map(LogNode::silentForMillis).orElse(0L);
  }

  private Set<String> regions(Collection<String> peers) {
    Set<String> regions = new HashSet<>();
    peers.forEach(peer -> member(peer).ifPresent(node -> regions.add(node.region())));
    return regions;
  }

  static boolean isLater(String peer, String other) {
    return !peer.isEmpty()
        && !other.isEmpty()
        && name(peer).equals(name(other))
        && incarnation(peer) > incarnation(other);
  }

  /// A peer ID consists of the node name, a dot and the incarnation number.
  private static String name(String peer) {
    return peer.substring(0, peer.lastIndexOf('.'));
  }

  static int incarnation(String peer) {
    return Integer.parseInt(peer.substring(peer.lastIndexOf('.') + 1));
  }
}
