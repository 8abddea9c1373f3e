package io.swarmdns.cluster.replica;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.CheckReplicaReply;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects when this node's zones differ from the leader's zones at the same log index, and
/// triggers a full resynchronization. Whatever the cause, reloading all zones is better than nodes
/// that give different answers.
///
/// A node that discards its state rejoins the log under a new peer ID, and has no vote until the
/// leader transfers the vote to that ID, which requires a quorum. A node therefore discards its
/// state only after a majority of the voters has confirmed that their replicas are intact. The node
/// stops giving this confirmation before requesting it, so two nodes never rely on each other.
///
/// If the leader is the node that differs, no such majority exists. The leader then transfers its
/// leadership and resynchronizes as a follower. One thread calls [#tick].
final class DivergenceMonitor {
  private static final String DIVERGED_MESSAGE =
      "this node's zones differ from the leader's zones at the same log index";
  private static final String CONFLICT_MESSAGE =
      "this node has committed entries that the leader lacks, which"
          + " indicates that another node's disk was rolled back";
  private static final Logger LOG = LoggerFactory.getLogger(DivergenceMonitor.class);

  /// The number of consecutive ticks for which a difference must persist before the monitor acts.
  private static final int CONFIRMATION_TICKS = 8;

  private final Supplier<String> peerId;
  private final Supplier<LogStatus> log;
  private final ProgressTracker board;
  private final BooleanSupplier conflicts;
  private final Function<String, CheckReplicaReply> replicas;
  private final Executor workers;
  private final Consumer<Predicate<String>> transferLeadership;
  private final Resync onDiverged;

  /// The peer ID whose log is being discarded, or may be once the voters have replied.
  private final AtomicReference<String> discarding = new AtomicReference<>("");

  private long ticks;
  private volatile Optional<String> failure = Optional.empty();

  /// Saves the changes that only this node has, and then discards the node's state.
  @FunctionalInterface
  interface Resync {
    void start(String reason) throws IOException;
  }

  /// @param conflicts tests whether this node has committed entries that the leader lacks
  /// @param replicas calls [#describe] on the named node
  /// @param transferLeadership transfers leadership to a node whose name matches the predicate
  /// @param onDiverged is called on a worker, with a description, until it succeeds for a peer ID
  DivergenceMonitor(
      Supplier<String> peerId,
      Supplier<LogStatus> log,
      ProgressTracker board,
      BooleanSupplier conflicts,
      Function<String, CheckReplicaReply> replicas,
      Executor workers,
      Consumer<Predicate<String>> transferLeadership,
      Resync onDiverged) {
    this.peerId = peerId;
    this.log = log;
    this.board = board;
    this.conflicts = conflicts;
    this.replicas = replicas;
    this.workers = workers;
    this.transferLeadership = transferLeadership;
    this.onDiverged = onDiverged;
  }

  void tick() {
    var self = peerId.get();
    var status = log.get();
    var difference = difference(status);
    var successors = status.isLeader() ? differingMajority(status) : Set.<String>of();
    ticks = difference.isEmpty() && successors.isEmpty() ? 0 : ticks + 1;
    if (ticks == 0) {
      failure = Optional.empty();
    }
    if (ticks == 0 || ticks % CONFIRMATION_TICKS != 0) {
      return;
    }
    if (ticks == CONFIRMATION_TICKS) {
      LOG.error(
          "{}; resynchronizing as soon as a majority of the voters agrees with a leader",
          difference.orElse("this leader's zones differ from the zones of most voters"));
    }
    if (difference.isEmpty()) {
      workers.execute(() -> transferLeadership.accept(successors::contains));
    } else if (!discarding.getAndSet(self).equals(self)) {
      workers.execute(() ->
          status
              .leader()
              .filter(this::hasIntactMajority)
              .flatMap(_ -> difference(log.get())) // the leader may have changed during the calls
              .ifPresentOrElse(
                  reason -> resync(self, reason), () -> discarding.compareAndSet(self, "")));
    }
  }

  private void resync(String self, String reason) {
    try {
      onDiverged.start(reason);
      failure = Optional.empty();
    } catch (IOException | RuntimeException e) {
      failure = Optional.of(ExceptionText.of(e));
      discarding.compareAndSet(self, "");
    }
  }

  /// Returns the reason why the last attempt to resynchronize failed. Thread-safe.
  Optional<String> failure() {
    return failure;
  }

  private Optional<String> difference(LogStatus status) {
    if (status.isLeader() || !status.health().isRunning()) {
      return Optional.empty();
    }
    return conflicts.getAsBoolean()
        ? Optional.of(CONFLICT_MESSAGE)
        : status.leader().map(PeerIds::node).filter(board::hasDiverged).map(_ -> DIVERGED_MESSAGE);
  }

  /// Returns a majority of voters that agree with each other but not with this node, or an empty
  /// set.
  private Set<String> differingMajority(LogStatus status) {
    var voters = PeerIds.voters(status);
    var byDigest =
        board.all().stream()
            .filter(
                report -> voters.contains(report.getNode()) && board.hasDiverged(report.getNode()))
            .collect(
                groupingBy(AppliedReport::getDigest, mapping(AppliedReport::getNode, toSet())));
    return byDigest.values().stream()
        .filter(nodes -> nodes.size() > voters.size() / 2)
        .findAny()
        .orElse(Set.of());
  }

  /// Uses the leader's list of voters, because a diverged node may have missed membership changes.
  private boolean hasIntactMajority(String leader) {
    var voters = replicas.apply(PeerIds.node(leader)).getVotersList();
    var intact =
        voters.stream()
            .filter(voter -> replicas.apply(PeerIds.node(voter)).getIntactPeerId().equals(voter));
    return intact.count() > voters.size() / 2;
  }

  /// Describes this node's replica to a diverged node. Thread-safe.
  CheckReplicaReply describe() {
    var self = peerId.get();
    var status = log.get();
    var reply = CheckReplicaReply.newBuilder();
    boolean active = status.health().isRunning() && status.hasLeaderContact();
    if (active && difference(status).isEmpty() && !discarding.get().equals(self)) {
      reply.setIntactPeerId(self);
    }
    // A member is listed twice while it gains or loses its vote. Raft then needs two majorities.
    var members = status.members();
    if (status.isLeader()
        && members.stream().map(LogMember::peerId).distinct().count() == members.size()) {
      members.stream()
          .filter(member -> member.vote().isVoting())
          .forEach(voter -> reply.addVoters(voter.peerId()));
    }
    return reply.build();
  }
}
