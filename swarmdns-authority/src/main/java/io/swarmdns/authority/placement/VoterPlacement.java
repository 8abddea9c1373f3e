package io.swarmdns.authority.placement;

import io.swarmdns.proto.Role;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the voters of a replicated log. The goal is to have the target number of voters, all
/// alive and spread across regions. Membership changes one step at a time.
///
/// The rules are applied in this order, where a listener is a non-voting member:
/// 1. An enrolled node that is alive and not yet a member is added as a listener.
/// 2. A member is obsolete if its node was removed, or lost its log and rejoined under a new peer
///    ID. An obsolete listener is removed, and an obsolete voter is replaced. If there is no
///    replacement, the voter is removed under two conditions. First, the node must have been
///    removed by an operator, be draining, or already vote under its new ID. Second, a majority of
///    the other voters must be alive and responsive.
/// 3. A voter that is draining, may no longer vote, or has been down for [#REPLACE_AFTER_MILLIS],
///    is replaced.
/// 4. A draining voter without a replacement is demoted if stopping that node would leave no
///    majority. The demotion cannot wait until the node has stopped, because committing the
///    demotion needs the node's vote.
/// 5. While there are too few voters, listeners are promoted, but only if the next odd number can
///    be reached. An even number adds a node that can fail without increasing the number of
///    tolerated failures (Raft dissertation, §4).
/// 6. A leader that is leaving needs another voter as its successor. If no voter is suitable, one
///    more primary node is promoted. A witness is unsuitable, because a witness does not keep
///    leadership.
/// 7. While there are too many voters, one is demoted: leaving nodes first, then nodes that are
///    down, then nodes in the region with the most voters.
/// 8. Once the regions of all voters are known, a voter is swapped with a listener in a region that
///    has at least two voters fewer.
///
/// Backup nodes are never promoted. The decision is a pure function: the same input produces the
/// same step.
public final class VoterPlacement {
  /// How long a voter must be down before it is replaced. This is longer than a restart takes.
  public static final long REPLACE_AFTER_MILLIS = 60_000;

  /// How long a node must have been alive before it can become a voter. Without this delay, a
  /// flapping node would cause a configuration change each time it returns.
  public static final long PROMOTE_AFTER_MILLIS = 2_000;

  /// A member that has not replied to the leader within this time is not promoted, and does not
  /// count towards the majority when voters are removed. Gossip alone is not a sufficient test,
  /// because gossip continues to report a failed node as alive for several seconds. The value
  /// exceeds the interval between heartbeats, even between distant regions.
  public static final long ANSWERED_WITHIN_MILLIS = 1_000;

  private final Map<String, LogNode> byPeer = new HashMap<>();
  private final List<LogNode> nodes;
  private final Set<String> voters;
  private final Set<String> listeners;
  private final String leader;
  private final int wanted;

  private VoterPlacement(
      Collection<LogNode> nodes,
      Collection<String> voters,
      Collection<String> listeners,
      String leader,
      int wanted) {
    this.nodes = nodes.stream().sorted(Comparator.comparing(LogNode::node)).toList();
    this.voters = new TreeSet<>(voters);
    this.listeners = new TreeSet<>(listeners);
    this.leader = leader;
    this.wanted = wanted;
    nodes.stream()
        .filter(node -> !node.peerId().isEmpty())
        .forEach(node -> byPeer.put(node.peerId(), node));
  }

  /// Returns the next membership change, or empty if the membership is correct or cannot be
  /// improved now.
  ///
  /// @param nodes all enrolled nodes, including those that have been down for a long time
  /// @param voters the peer IDs of the voters, including the leader
  /// @param listeners the peer IDs of the non-voting members
  /// @param leader the peer ID of the leader, which makes this decision
  /// @param wanted the target number of voters: 1, 3, 5 or 7
  public static Optional<MemberStep> next(
      Collection<LogNode> nodes,
      Collection<String> voters,
      Collection<String> listeners,
      String leader,
      int wanted) {
    return new VoterPlacement(nodes, voters, listeners, leader, wanted).next();
  }

  private Optional<MemberStep> next() {
    return admit()
        .or(this::replaceGone)
        .or(this::replaceSilent)
        .or(this::demoteDraining)
        .or(this::promote)
        .or(this::promoteSuccessor)
        .or(this::demote)
        .or(this::balanceRegions);
  }

  private Optional<MemberStep> admit() {
    return nodes.stream()
        .filter(LogNode::isAlive)
        .map(LogNode::peerId)
        .filter(peer -> !voters.contains(peer) && !listeners.contains(peer))
        .filter(peer -> !isOutdated(peer))
        .findFirst()
        .map(MemberStep.AddListener::new);
  }

  /// Whether the log's membership already includes a later incarnation of the same node. In that
  /// case, the peer ID comes from stale gossip data.
  private boolean isOutdated(String peer) {
    return Stream.concat(voters.stream(), listeners.stream())
        .anyMatch(member -> PeerIds.isSuccessor(member, peer));
  }

  private Optional<MemberStep> replaceGone() {
    for (String voter : voters) {
      if (!isGone(voter) || voter.equals(leader)) {
        continue; // a departing leader transfers leadership first
      }
      var successor = bestCandidate(votersExcept(voter));
      if (successor.isPresent()) {
        return Optional.of(exchange(voter, successor.get(), MemberStep.Replace::new));
      }
      // If the node has rejoined under a new peer ID, keep the old voter until the new member can
      // replace it. Do not wait if the node is draining or already votes under the new ID.
      boolean mayReturn =
          isSuperseded(voter)
              && nodeOf(voter)
                  .filter(node -> !node.draining() && !voters.contains(node.peerId()))
                  .isPresent();
      if (!mayReturn && isMajorityAlive(votersExcept(voter))) {
        return Optional.of(new MemberStep.Remove(voter));
      }
    }
    return listeners.stream().filter(this::isGone).findFirst().map(MemberStep.Remove::new);
  }

  /// Returns the step that replaces a voter. Ratis rejects a change that replaces half of the
  /// voters. If there are only two voters, the replacement therefore takes two steps: the successor
  /// is promoted now, and the old voter loses its vote later.
  private MemberStep exchange(
      String voter, LogNode successor, BiFunction<String, String, MemberStep> inOneStep) {
    return voters.size() == 2
        ? new MemberStep.Promote(successor.peerId())
        : inOneStep.apply(voter, successor.peerId());
  }

  /// Whether the peer ID is obsolete: its node is no longer enrolled, or has reported a later
  /// incarnation.
  private boolean isGone(String peer) {
    return !byPeer.containsKey(peer) && (isSuperseded(peer) || nodeOf(peer).isEmpty());
  }

  private boolean isSuperseded(String peer) {
    return nodeOf(peer)
        .map(LogNode::peerId)
        .filter(now -> PeerIds.isSuccessor(now, peer))
        .isPresent();
  }

  private Optional<LogNode> nodeOf(String peer) {
    String name = PeerIds.node(peer);
    return nodes.stream().filter(node -> node.node().equals(name)).findFirst();
  }

  private Optional<MemberStep> replaceSilent() {
    for (String voter : voters) {
      var node = byPeer.get(voter);
      if (node == null || voter.equals(leader)) {
        continue;
      }
      if (isLeaving(voter) || node.silentForMillis() >= REPLACE_AFTER_MILLIS) {
        var successor = bestCandidate(votersExcept(voter));
        if (successor.isPresent()) {
          return Optional.of(exchange(voter, successor.get(), MemberStep.Swap::new));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<MemberStep> demoteDraining() {
    long staying =
        voters.stream().filter(voter -> voter.equals(leader) || !isLeaving(voter)).count();
    return staying > voters.size() / 2 ? Optional.empty() : demotion(this::isDraining);
  }

  private Optional<MemberStep> promote() {
    if (voters.size() >= wanted) {
      return Optional.empty();
    }
    var present = votersExcept("");
    var ready = candidates();
    boolean completesAnOddNumber = voters.size() % 2 == 0;
    if (!completesAnOddNumber && ready.size() < 2) {
      return Optional.empty();
    }
    return bestCandidate(present).map(node -> new MemberStep.Promote(node.peerId()));
  }

  private Optional<MemberStep> promoteSuccessor() {
    return isLeaving(leader) && votersExcept(leader).stream().noneMatch(this::canLead)
        ? bestCandidate(votersExcept(leader), node -> node.role() == Role.PRIMARY)
            .map(node -> new MemberStep.Promote(node.peerId()))
        : Optional.empty();
  }

  private boolean canLead(String peer) {
    var node = byPeer.get(peer);
    return node != null && node.isAlive() && node.role() == Role.PRIMARY && !node.draining();
  }

  /// Whether the member must give up its vote, because its node is draining or may no longer vote,
  /// or because its peer ID is obsolete.
  private boolean isLeaving(String peer) {
    var node = byPeer.get(peer);
    return node == null ? isGone(peer) : node.draining() || node.role() == Role.BACKUP;
  }

  private boolean isDraining(String peer) {
    var node = byPeer.get(peer);
    return node != null && node.draining();
  }

  private Optional<MemberStep> demote() {
    // A departing leader keeps its successor as an extra voter until leadership has been
    // transferred.
    if (voters.size() <= wanted || isLeaving(leader)) {
      return Optional.empty();
    }
    return demotion(_ -> true);
  }

  /// Selects a voter to demote, preferring leaving nodes and then nodes that are down. A voter
  /// qualifies only if a majority of the remaining voters is alive.
  private Optional<MemberStep> demotion(Predicate<String> eligible) {
    return voters.stream()
        .filter(eligible)
        .filter(voter -> !voter.equals(leader) && isMajorityAlive(votersExcept(voter)))
        .max(
            Comparator.comparing(this::isLeaving)
                .thenComparingLong(this::silentForMillis)
                .thenComparingInt(this::votersInRegionOf)
                .thenComparing(Comparator.naturalOrder()))
        .map(MemberStep.Demote::new);
  }

  /// Whether a majority of the given voters is alive and responsive. Reducing the number of voters
  /// must not make the quorum depend on a dead node.
  private boolean isMajorityAlive(List<String> peers) {
    long alive =
        peers.stream()
            .map(byPeer::get)
            .filter(node -> node != null && node.isAlive() && node.responsive())
            .count();
    return alive > peers.size() / 2;
  }

  private long silentForMillis(String peer) {
    var node = byPeer.get(peer);
    return node == null ? 0 : node.silentForMillis();
  }

  private int votersInRegionOf(String peer) {
    var node = byPeer.get(peer);
    return node == null ? 0 : Collections.frequency(regionsOf(voters), node.region());
  }

  private Optional<MemberStep> balanceRegions() {
    if (voters.stream().anyMatch(this::isRegionUnknown)) {
      return Optional.empty(); // a region that seems to have no voter might contain this one
    }
    return bestCandidate(voters)
        .flatMap(listener ->
            votersExcept(leader).stream()
                .max(Comparator.comparingInt(this::votersInRegionOf))
                .filter(voter -> votersInRegionOf(voter) >= votersInRegionOf(listener.peerId()) + 2)
                .map(voter -> new MemberStep.Swap(voter, listener.peerId())));
  }

  /// Whether the voter's region has not been learned from gossip yet.
  private boolean isRegionUnknown(String voter) {
    var node = byPeer.get(voter);
    return node == null || (!node.isAlive() && node.region().isEmpty());
  }

  private List<String> votersExcept(String voter) {
    return voters.stream().filter(other -> !other.equals(voter)).toList();
  }

  private List<String> regionsOf(Collection<String> peers) {
    return peers.stream().map(byPeer::get).filter(Objects::nonNull).map(LogNode::region).toList();
  }

  /// Returns the best candidate for promotion to voter. Prefers the region that contains the fewest
  /// of the voters in `others`, and then prefers primary nodes to witnesses.
  private Optional<LogNode> bestCandidate(Collection<String> others) {
    return bestCandidate(others, _ -> true);
  }

  private Optional<LogNode> bestCandidate(Collection<String> others, Predicate<LogNode> eligible) {
    var regions = regionsOf(others);
    return candidates().stream()
        .filter(eligible)
        .min(
            Comparator.comparingLong(
                    (LogNode node) -> regions.stream().filter(node.region()::equals).count())
                .thenComparing(LogNode::role)
                .thenComparing(LogNode::node));
  }

  private List<LogNode> candidates() {
    return nodes.stream()
        .filter(node -> listeners.contains(node.peerId()))
        .filter(node -> node.role() == Role.PRIMARY || node.role() == Role.WITNESS)
        .filter(node -> node.isAlive() && node.aliveForMillis() >= PROMOTE_AFTER_MILLIS)
        .filter(node -> node.caughtUp() && node.responsive() && !node.draining())
        .toList();
  }
}
