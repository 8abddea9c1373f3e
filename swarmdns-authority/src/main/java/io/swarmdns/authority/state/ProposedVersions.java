package io.swarmdns.authority.state;

import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.Proposed;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds the zone versions that the leader has built for log entries that are not committed yet, so
/// that the leader need not build them again after the commit.
///
/// The editor adds versions in the order in which it proposes entries, and the thread that applies
/// entries publishes them in the same order. If a committed entry is not the next proposed one,
/// another node has become the leader, and all proposed versions are discarded. Thread-safe.
public final class ProposedVersions {
  private final ZoneStore store;
  private final Deque<Entry> inFlight = new ArrayDeque<>();
  private long leadership;
  private boolean isLeader;

  private record Entry(long sequence, List<Proposal> proposals) {}

  public ProposedVersions(ZoneStore store) {
    this.store = store;
  }

  /// Starts a new period of leadership, and discards earlier proposals.
  ///
  /// @param number the unique ID of this period of leadership
  public synchronized void begin(long number) {
    discard();
    leadership = number;
    isLeader = true;
  }

  /// Validates changes against the newest proposed versions. If this node is no longer the leader,
  /// releases the zone versions in the changes and returns null.
  public synchronized @Nullable Proposed propose(
      List<ZoneChange> changes, List<Precondition> preconditions) {
    if (isLeader) {
      return store.propose(changes, preconditions);
    }
    ZoneChange.versionsOf(changes).forEach(ZoneVersion::release);
    return null;
  }

  /// Withdraws the newest proposal. Does nothing if all proposals have already been discarded.
  public synchronized void withdraw(Proposal newest) {
    store.withdraw(newest);
  }

  /// See [ZoneStore#withoutDerivedSteps].
  public synchronized Proposal withoutDerivedSteps(Proposal newest) {
    return store.withoutDerivedSteps(newest);
  }

  /// Keeps the proposals of the next log entry until that entry is committed.
  ///
  /// @return false if this node is no longer the leader, in which case the proposals are discarded
  public synchronized boolean add(long sequence, List<Proposal> proposals) {
    if (!isLeader) {
      store.discardProposals();
      return false;
    }
    inFlight.addLast(new Entry(sequence, proposals));
    return true;
  }

  /// Publishes the zone versions of a committed entry, if this node proposed the entry.
  ///
  /// @return false if this node did not propose the entry; all proposals are then discarded, and
  ///   the caller must apply the entry's results itself
  public synchronized boolean publish(long entryLeadership, long sequence) {
    var next = inFlight.peekFirst();
    if (isLeader && next != null && entryLeadership == leadership && next.sequence() == sequence) {
      inFlight.removeFirst();
      next.proposals().forEach(store::publish);
      return true;
    }
    discard();
    return false;
  }

  /// Discards all uncommitted zone versions, because this node is not the leader or can no longer
  /// rely on them. If the log entry of a discarded version is committed anyway, the version is
  /// rebuilt from that entry.
  public synchronized void discard() {
    isLeader = false;
    inFlight.clear();
    store.discardProposals();
  }
}
