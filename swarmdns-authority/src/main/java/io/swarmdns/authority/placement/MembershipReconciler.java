package io.swarmdns.authority.placement;

import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.log.Successors;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles the membership of a placement group's replicated log with the nodes assigned to the
/// group ([GroupRoster]), while this node is the leader. Every assigned node that is alive in
/// gossip becomes a member, and [VoterPlacement] chooses the voters.
///
/// [#tick] must be called at least every few seconds, by one thread at a time.
public final class MembershipReconciler {
  /// A node counts as caught up if it lags by at most this many log entries.
  public static final long LAG_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);

  private final ReplicatedLog log;
  private final TaskMonitor monitor = new TaskMonitor("membership change");
  private final Supplier<GroupRoster> roster;
  private final Supplier<Collection<GossipNode>> gossipNodes;
  private final String self;
  private final InstantSource clock;

  /// For each enrolled node that is not alive, the time at which the leader first noticed this, by
  /// the leader's clock.
  private final Map<String, Long> silentSince = new HashMap<>();

  /// The latest gossip data of each node, kept so that the peer ID and region of a node remain
  /// known while the node is down.
  private final Map<String, GossipNode> lastSeen = new HashMap<>();

  private @Nullable CompletableFuture<Void> inFlight;
  private String lastFailure = "";

  /// Creates a reconciler for one placement group.
  ///
  /// @param roster supplies the nodes that should be members of the log
  /// @param gossipNodes supplies the nodes that are alive, including this node
  /// @param self this node's peer ID
  public MembershipReconciler(
      ReplicatedLog log,
      Supplier<GroupRoster> roster,
      Supplier<Collection<GossipNode>> gossipNodes,
      String self,
      InstantSource clock) {
    this.log = log;
    this.roster = roster;
    this.gossipNodes = gossipNodes;
    this.self = self;
    this.clock = clock;
  }

  /// Starts the next membership change or leadership transfer, if one is needed and none is in
  /// progress.
  public void tick() {
    var alive = refreshAliveNodes();
    var status = log.status();
    if (!status.isLeader()) {
      silentSince.clear();
      monitor.succeeded();
      inFlight = null;
      return;
    }
    if (inFlight != null && !inFlight.isDone()) {
      return;
    }
    var nodes = nodes(status, alive);
    var change = change(status, nodes);
    if (change.isPresent()) {
      begin(change.get());
    } else {
      monitor.succeeded();
      transferIfDraining(status, nodes);
    }
  }

  private void begin(MemberChange change) {
    LOG.info("changing the members of the replicated log: {}", change.describe());
    inFlight = log.changeMembers(change);
    var _ =
        inFlight.whenComplete((_, failure) -> {
          String text = failure == null ? "" : ExceptionText.of(failure);
          if (failure != null && !text.equals(lastFailure)) {
            LOG.warn("cannot change the members of the replicated log: {}", text);
          }
          lastFailure = text;
          if (failure == null) {
            monitor.succeeded();
          } else {
            monitor.failed(change.describe() + ": " + text);
          }
        });
  }

  /// Returns the nodes that are alive, and records their gossip data. Followers record the data
  /// too, so that a new leader knows the regions of nodes that failed before the election.
  private Map<String, GossipNode> refreshAliveNodes() {
    Map<String, GossipNode> alive = new HashMap<>();
    gossipNodes.get().forEach(node -> alive.put(node.node(), node));
    lastSeen.putAll(alive);
    alive.values().stream().filter(node -> !node.peerId().equals(self)).forEach(this::locate);
    lastSeen.keySet().retainAll(new HashSet<>(roster.get().nodes().keySet()));
    return alive;
  }

  private void locate(GossipNode node) {
    try {
      log.updateAddress(node.peerId(), node.host(), node.logPort());
    } catch (IllegalArgumentException e) {
      LOG.debug("node {} advertises an invalid address: {}", node.node(), e.getMessage());
    }
  }

  /// Returns the leader's view of every enrolled node in the roster.
  private List<LogNode> nodes(LogStatus status, Map<String, GossipNode> alive) {
    long now = clock.millis();
    var enrolled = roster.get().nodes();
    silentSince.keySet().retainAll(new HashSet<>(enrolled.keySet()));
    var nodes = new ArrayList<LogNode>();
    enrolled.forEach((name, enrolment) -> {
      var live = alive.get(name);
      if (live != null) {
        silentSince.remove(name);
      } else {
        silentSince.putIfAbsent(name, now);
      }
      nodes.add(logNode(name, enrolment, live, status, now));
    });
    return nodes;
  }

  private LogNode logNode(
      String name, EnrolledNode enrolment, @Nullable GossipNode live, LogStatus status, long now) {
    var last = live == null ? lastSeen.get(name) : live;
    String peerId = last == null ? newestMember(name, status) : last.peerId();
    long silent = live != null ? 0 : Math.max(1, now - silentSince.getOrDefault(name, now));
    return new LogNode(
        name,
        peerId,
        GroupRoster.canVote(enrolment) ? enrolment.getRole() : Role.BACKUP,
        last == null ? "" : last.region(),
        live == null ? 0 : Math.max(1, now - live.aliveSinceMillis()),
        silent,
        // A node that has not applied the log may still find an earlier removal of its peer ID.
        peerId.equals(self)
            || (live != null && live.hasCaughtUp() && status.isCaughtUp(peerId, LAG_MAX)),
        peerId.equals(self) || isResponsive(peerId, status),
        enrolment.getDraining());
  }

  /// Whether the follower has replied to this leader recently. A non-negative match index shows
  /// that the follower has replied to this leader, and not only to a previous one.
  private static boolean isResponsive(String peerId, LogStatus status) {
    var follower = status.followers().get(peerId);
    return follower != null
        && follower.matchIndex() >= 0
        && follower.lastContactMillis() <= VoterPlacement.ANSWERED_WITHIN_MILLIS;
  }

  /// Returns a node's newest peer ID in the log's configuration, or an empty string if the node is
  /// not a member. The configuration is the only source of the peer ID for a voter that failed
  /// before the local node started, and the ID is needed to replace that voter.
  private static String newestMember(String node, LogStatus status) {
    String newest = "";
    for (var member : status.members()) {
      if (PeerIds.node(member.peerId()).equals(node)
          && (newest.isEmpty() || PeerIds.isSuccessor(member.peerId(), newest))) {
        newest = member.peerId();
      }
    }
    return newest;
  }

  private Optional<MemberChange> change(LogStatus status, List<LogNode> nodes) {
    var voters = new ArrayList<String>();
    var listeners = new ArrayList<String>();
    for (var member : status.members()) {
      (member.vote().isVoting() ? voters : listeners).add(member.peerId());
    }
    return addressChange(status)
        .or(() ->
            VoterPlacement.next(nodes, voters, listeners, self, roster.get().wantedVoters())
                .map(step -> change(step, nodes)))
        .or(() -> voteChange(status, nodes));
  }

  /// Returns a change that corrects a voter's eligibility for leadership, if one is needed. A
  /// draining voter that could not be replaced keeps its vote, but is not elected while another
  /// voter is eligible. A draining leader does not change its own eligibility. It transfers
  /// leadership, and the new leader then makes the change.
  private Optional<MemberChange> voteChange(LogStatus status, List<LogNode> nodes) {
    return status.members().stream()
        .filter(member -> member.vote().isVoting())
        .filter(member -> nodes.stream().anyMatch(node -> node.peerId().equals(member.peerId())))
        .filter(member -> member.vote() != vote(member.peerId(), nodes))
        .map(member -> member.with(vote(member.peerId(), nodes)))
        .filter(member -> member.vote() == Vote.VOTER || !member.peerId().equals(self))
        .<MemberChange>map(member -> new MemberChange.SetVote(member.peerId(), member.vote()))
        .findFirst();
  }

  /// Returns a change that updates a member's address in the log's configuration, if one is needed.
  /// This is necessary only while the log has a single member, because all nodes learn new
  /// addresses from gossip.
  private Optional<MemberChange> addressChange(LogStatus status) {
    if (status.members().size() > 1) {
      return Optional.empty();
    }
    for (var member : status.members()) {
      for (var node : gossipNodes.get()) {
        if (node.peerId().equals(member.peerId())
            && !(node.host().equals(member.host()) && node.logPort() == member.port())) {
          return Optional.of(new MemberChange.Move(member.peerId(), node.host(), node.logPort()));
        }
      }
    }
    return Optional.empty();
  }

  private MemberChange change(MemberStep step, List<LogNode> nodes) {
    return switch (step) {
      case MemberStep.AddListener(String peerId) -> {
        var node = lastSeen.get(PeerIds.node(peerId));
        if (node == null) {
          throw new IllegalStateException(
              "cannot add "
                  + peerId
                  + " to the replicated log: the node has never been seen in gossip");
        }
        yield new MemberChange.Add(
            new LogMember(peerId, node.host(), node.logPort(), Vote.LISTENER));
      }
      case MemberStep.Promote(String peerId) ->
          new MemberChange.Promote(peerId, vote(peerId, nodes));
      case MemberStep.Replace(String voter, String listener) ->
          new MemberChange.Replace(voter, listener, vote(listener, nodes));
      case MemberStep.Swap(String voter, String listener) ->
          new MemberChange.Swap(voter, listener, vote(listener, nodes));
      case MemberStep.Demote(String peerId) -> new MemberChange.Demote(peerId);
      case MemberStep.Remove(String peerId) -> new MemberChange.Remove(peerId);
    };
  }

  private static Vote vote(String peerId, List<LogNode> nodes) {
    return nodes.stream()
            .filter(node -> node.peerId().equals(peerId))
            .anyMatch(node -> node.role() == Role.WITNESS || node.draining())
        ? Vote.WITNESS
        : Vote.VOTER;
  }

  /// Transfers leadership to another voter if this node is draining, may no longer vote, or is no
  /// longer assigned to the placement group.
  private void transferIfDraining(LogStatus status, List<LogNode> nodes) {
    var enrolment = roster.get().nodes().get(PeerIds.node(self));
    if (enrolment != null && !enrolment.getDraining() && !enrolment.getNonVoting()) {
      return;
    }
    var able = new HashSet<String>();
    nodes.stream()
        .filter(node -> node.isAlive() && !node.draining() && node.role() != Role.BACKUP)
        .forEach(node -> able.add(node.peerId()));
    Successors.choose(
            status.members(),
            status.followers(),
            peer -> able.contains(peer) && status.isCaughtUp(peer, LAG_MAX))
        .ifPresent(successor -> {
          LOG.info("this node is draining: transferring leadership to {}", successor);
          inFlight = log.transferLeadership(successor);
        });
  }

  public Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}
