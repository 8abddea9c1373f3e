package io.swarmdns.cluster.replica;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.cluster.storage.LogOpener;
import io.swarmdns.proto.CheckReplicaReply;
import io.swarmdns.proto.EntryId;
import io.swarmdns.proto.FindMissingRequest;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.RecoveryGrpc;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.ReplicatedLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares this node's copy of a log with the leader's copy, to detect rolled-back disks.
///
/// Raft assumes that a node keeps the entries that it has acknowledged. A disk that is reset to a
/// snapshot breaks that assumption in two ways, and Ratis reports neither:
///
/// - The rolled-back node elects a leader that lacks committed entries. A node that still has those
///   entries rejects the leader's entries forever. Each follower therefore checks once per leader
///   that its last committed entry is in the leader's log. The leader counts the failed checks
///   ([LeaderConflicts]).
/// - The rolled-back node uses an obsolete peer ID, which no leader contacts. A node without a
///   leader therefore queries the other nodes for its current peer ID.
///
/// One thread calls [#tick].
public final class DiskRollbackDetector {
  public static final int ENTRIES_PER_CALL_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(DiskRollbackDetector.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final LogOpener opener;
  private final ReplicatedLog log;
  private final GroupState state;
  private final Peers peers;
  private final Executor workers;
  private final Consumer<String> superseded;
  private final AtomicBoolean busy = new AtomicBoolean();
  private volatile long nextNanos = System.nanoTime();
  private volatile @Nullable Verdict verdict;
  private volatile String suspectedPeerId = "";

  /// The leader that this node follows, the leader's term, and this node's peer ID.
  private record Leadership(String leader, long term, String follower) {}

  private record Verdict(Leadership leadership, boolean conflicts) {}

  /// @param superseded is called if this node's disk was rolled back, with the peer ID that the
  ///   node had used before the rollback
  DiskRollbackDetector(
      LogOpener opener,
      ReplicatedLog log,
      GroupState state,
      Peers peers,
      Executor workers,
      Consumer<String> superseded) {
    this.opener = opener;
    this.log = log;
    this.state = state;
    this.peers = peers;
    this.workers = workers;
    this.superseded = superseded;
  }

  /// Whether this node has committed entries that its current leader lacks.
  boolean conflicts() {
    var last = verdict;
    return last != null && last.conflicts && last.leadership.equals(leadership(log.status()));
  }

  /// Whether this node leads, or its last comparison with a leader has found no conflict.
  boolean agrees() {
    var last = verdict;
    return log.status().isLeader() || (last != null && !last.conflicts);
  }

  private Leadership leadership(LogStatus status) {
    return new Leadership(status.leader().orElse(""), status.term(), opener.peerId());
  }

  void tick() {
    var status = log.status();
    var last = verdict;
    if (!status.hasLeaderContact()) {
      start(this::comparePeerId);
    } else if (!status.isLeader()
        && (last == null || !last.leadership.equals(leadership(status)))) {
      start(this::compareLastEntry);
    }
  }

  private void start(Runnable comparison) {
    if (System.nanoTime() - nextNanos >= 0 && busy.compareAndSet(false, true)) {
      nextNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
      workers.execute(() -> {
        try {
          comparison.run();
        } catch (StatusRuntimeException e) {
          LOG.debug("cannot compare the log with another node's: {}", e.getStatus());
        } finally {
          busy.set(false);
        }
      });
    }
  }

  private void compareLastEntry() {
    // The peer ID is read first, because it changes while the closed log is still in place.
    var follower = opener.peerId();
    var before = log.status();
    var position = state.position();
    // While the log is being replayed or replaced, the state does not reflect the log's last entry.
    if (before.role() == LogRole.NONE
        || before.appliedIndex() < Math.max(position.index(), before.committedIndex())) {
      return;
    }
    var ids = new ArrayList<EntryId>();
    if (position.index() >= 0) {
      ids.add(id(position.index(), position.term(), position.timeMillis()));
    }
    log.termAt(before.committedIndex())
        .ifPresent(term -> ids.add(id(before.committedIndex(), term, 0)));
    verdict =
        new Verdict(
            new Leadership(before.leader().orElse(""), before.term(), follower),
            !missing(ids).isEmpty());
  }

  static EntryId id(long index, long term, long timeMillis) {
    return EntryId.newBuilder().setIndex(index).setTerm(term).setTimeMillis(timeMillis).build();
  }

  /// Returns the indexes of the given entries that the leader lacks.
  private Set<Long> missing(List<EntryId> ids) {
    var status = log.status();
    var request =
        FindMissingRequest.newBuilder()
            .setLog(opener.location().groupLog())
            .setTerm(status.term())
            .addAllEntries(ids);
    var leader = stub(status.leader().map(PeerIds::node).orElse(""));
    return Set.copyOf(leader.findMissing(request.build()).getIndexesList());
  }

  /// Queries the state of another node's replica. The reply is empty if the call fails.
  CheckReplicaReply checkReplica(String node) {
    try {
      return stub(node).checkReplica(opener.location().groupLog());
    } catch (StatusRuntimeException e) {
      LOG.debug("cannot check the replica on {}: {}", node, e.getStatus());
      return CheckReplicaReply.getDefaultInstance();
    }
  }

  private RecoveryGrpc.RecoveryBlockingStub stub(String node) {
    var channel = peers.channel(node).orElseThrow(Status.UNAVAILABLE::asRuntimeException);
    return RecoveryGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_TIMEOUT);
  }

  /// Reads the committed entries that the leader lacks, except entries that this node has purged.
  ///
  /// @throws StatusRuntimeException if the leader does not respond
  void readMissing(CommittedChanges.EntrySink sink) throws IOException {
    new CommittedChanges(log).read(this::missing, sink);
  }

  private void comparePeerId() {
    var own = opener.peerId();
    var others =
        peers.alive(opener.location().group()).stream()
            .map(GossipNode::node)
            .filter(node -> !node.equals(PeerIds.node(own)))
            .toList();
    if (others.isEmpty()) {
      return;
    }
    var asked = others.get(ThreadLocalRandom.current().nextInt(others.size()));
    var known = stub(asked).findPeerId(opener.location().groupLog()).getPeerId();
    var status = log.status();
    // Normally a node has a log before the leader adds the node as a member. If the peer ID is
    // already a member but the local log is empty, the ID was used before.
    boolean reused = known.equals(own) && status.members().isEmpty() && status.health().isRunning();
    boolean forgotten =
        own.equals(opener.peerId())
            && (reused || PeerIds.incarnation(known) > PeerIds.incarnation(own));
    // A log that is still starting has no members either, so two observations are required.
    if (forgotten && known.equals(suspectedPeerId)) {
      superseded.accept(known);
    }
    suspectedPeerId = forgotten ? known : "";
  }

  /// Like [#isMissing], for a leader that does not know the commit index yet. The entry is missing
  /// if the log has another term at its index, or ends before it.
  public static boolean isContradicted(ReplicatedLog log, long committedIndex, EntryId id) {
    var term = log.termAt(id.getIndex());
    return term.isPresent() ? term.getAsLong() != id.getTerm() : id.getIndex() > committedIndex;
  }

  /// Returns whether an entry that another node has committed is definitely absent from this log.
  /// Runs on the leader.
  public static boolean isMissing(ReplicatedLog log, long committedIndex, EntryId id)
      throws IOException {
    if (id.getIndex() > committedIndex) {
      return true;
    }
    var term = log.termAt(id.getIndex());
    if (term.isEmpty() || term.getAsLong() != id.getTerm() || id.getTimeMillis() == 0) {
      return term.isPresent() && term.getAsLong() != id.getTerm();
    }
    var page = log.committedAfter(id.getIndex() - 1, 0);
    if (page.isEmpty()) {
      return false;
    }
    var entry =
        page.get().entries().stream().findFirst().filter(first -> first.index() == id.getIndex());
    return entry.isEmpty()
        || LogEntry.parseFrom(entry.get().bytes()).getTimeMillis() != id.getTimeMillis();
  }
}
