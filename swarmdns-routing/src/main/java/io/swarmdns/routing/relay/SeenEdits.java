package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/// Tracks, for each placement group, the newest edit that this node's clients may have seen in a
/// relayed answer or an acknowledgement. Later answers, relayed or local, must include that edit.
///
/// A local copy that lacks the edit is marked as outdated *before* the client gets its response, so
/// the client's next query cannot be answered from that copy. Thread-safe.
final class SeenEdits {
  static final long NONE = -1;

  /// The time for which an edit counts as recent. A node that keeps up with the leader applies any
  /// edit within this time.
  private static final long RECENT_NANOS = 5_000_000_000L;

  /// An edit is forgotten if it has been missing from all peers for this long. In that case the
  /// edit's placement group was recovered or recreated, and the new log might never reach the
  /// edit's index.
  static final long ORPHANED_MAX_NANOS = 60_000_000_000L;

  /// @param edit the last edit that a relayed answer may have included, or [#NONE] if unknown
  /// @param slot the router slot of the peer that answered; [PheromoneRouter#NO_PEER] if the edit
  ///   was acknowledged instead
  /// @param nanos the time of that answer
  /// @param availableNanos the last time at which any peer may have had the edit
  record Seen(long edit, int slot, long nanos, long availableNanos) {}

  private static final Seen NOTHING = new Seen(NONE, PheromoneRouter.NO_PEER, 0, 0);

  private final LocalCopies local;
  private final LongSupplier clock;
  private final Map<Integer, Seen> newest = new ConcurrentHashMap<>();
  private Set<Integer> outdated = Set.of();

  /// @param clock a monotonic clock in nanoseconds
  SeenEdits(LocalCopies local, LongSupplier clock) {
    this.local = local;
    this.clock = clock;
  }

  Seen newest(int group) {
    return newest.getOrDefault(group, NOTHING);
  }

  /// Returns the group's newest edit if it was seen in the last five seconds, otherwise [#NONE].
  long recent(int group) {
    var seen = newest(group);
    return clock.getAsLong() - seen.nanos > RECENT_NANOS ? NONE : seen.edit;
  }

  /// Records an edit that this node is about to acknowledge.
  synchronized void acknowledged(int group, long edit) {
    if (edit > newest(group).edit) {
      long now = clock.getAsLong();
      newest.put(group, new Seen(edit, PheromoneRouter.NO_PEER, now, now));
      markOutdated();
    }
  }

  /// Records a peer's answer to a query for this group, before the client receives it.
  synchronized void answered(int group, RelayedAnswers message, int by) {
    // Group 0 records the placement of zones. While the local copy of group 0 is outdated, the
    // answer may come from a different group than this node expects.
    if (!local.isCurrent() || outdated.contains(0)) {
      recordAllEdits(message, by);
    } else if (recordEdit(group, message, by)) {
      markOutdated();
    }
  }

  /// Records the edits in a peer's reply to a scout, if this node is not up to date. This node
  /// thereby learns which edits it has missed, and can reject answers from peers that have also
  /// missed those edits.
  synchronized void scouted(RelayedAnswers message, int by) {
    if (!local.isCurrent()) {
      recordAllEdits(message, by);
    }
  }

  private void recordAllEdits(RelayedAnswers message, int by) {
    message.getEditsMap().keySet().forEach(group -> recordEdit(group, message, by));
    markOutdated();
  }

  /// @return whether the edit is newer than all edits previously seen for the group
  private boolean recordEdit(int group, RelayedAnswers message, int by) {
    long edit = message.getNewerEditsOrDefault(group, message.getEditsOrDefault(group, NONE));
    long before = newest(group).edit;
    if (edit != NONE && edit >= before) {
      long now = clock.getAsLong();
      newest.put(group, new Seen(edit, by, now, now));
    }
    return edit > before;
  }

  /// Returns whether a peer may know of a zone move that this node has not applied yet.
  boolean hasNewerPlacements(RelayedAnswers message) {
    return message.getEditsOrDefault(0, NONE) > local.appliedEdits().getOrDefault(0, NONE);
  }

  boolean isNodeCurrent() {
    return local.isCurrent();
  }

  /// Returns whether the local copy can answer for this group without consulting a peer.
  synchronized boolean isLocalCopySufficient(int group) {
    if (!local.isCurrent()) {
      return false;
    }
    markOutdated();
    return !outdated.contains(group) && !outdated.contains(0);
  }

  /// Returns whether the local copy is newer than the copy of a peer that has applied edits up to
  /// `edit`. This is true if the local copy has applied all those edits, and a later edit could
  /// already be visible in local answers.
  boolean isLocalCopyNewer(int group, long edit) {
    return local.appliedEdits().getOrDefault(group, NONE) >= edit
        && local.visibleEdits().getOrDefault(group, NONE) > edit;
  }

  /// Forgets the edits that no peer has had for a minute, and clears the outdated mark of local
  /// copies that have caught up.
  ///
  /// @param isAvailable given a group and an edit, tests whether any peer may have that edit
  synchronized void prune(BiPredicate<Integer, Long> isAvailable) {
    long now = clock.getAsLong();
    newest.forEach((group, seen) -> {
      if (isAvailable.test(group, seen.edit)) {
        newest.put(group, new Seen(seen.edit, seen.slot, seen.nanos, now));
      } else if (now - seen.availableNanos > ORPHANED_MAX_NANOS) {
        newest.remove(group);
      }
    });
    markOutdated();
  }

  private void markOutdated() {
    var applied = local.appliedEdits();
    var groups = new HashSet<Integer>();
    newest.forEach((group, seen) -> {
      if (applied.getOrDefault(group, NONE) < seen.edit) {
        groups.add(group);
      }
    });
    if (!groups.equals(outdated)) {
      outdated = groups;
      local.markOutdated(groups);
    }
  }
}
