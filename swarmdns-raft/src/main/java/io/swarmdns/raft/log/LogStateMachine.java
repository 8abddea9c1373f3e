package io.swarmdns.raft.log;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;

/// The state machine to which the log applies committed entries.
///
/// Calls are never concurrent, but may come from different threads. Before the first entry, the log
/// calls either [#clear] or [#restore], unless [#heldIndex] makes that unnecessary. Entries then
/// arrive in index order, with gaps only for the log's internal entries.
public interface LogStateMachine {
  /// Applies a committed entry. Must be deterministic: all members receive the same calls and must
  /// reach the same state. Must not throw because of an entry's content: an exception is fatal and
  /// stops the log on this node.
  void apply(long term, long index, byte[] entry);

  /// Captures the state as of the last applied entry. Called between two entries, so it must be
  /// cheap. The snapshot is written later, in the background, while further entries are applied.
  /// Returns empty if no snapshot can be taken now, in which case the log retries later.
  Optional<LogSnapshot> snapshot();

  /// Replaces the whole state with a snapshot from this node or from a peer. The checksum has been
  /// verified, but the content must be treated as untrusted.
  ///
  /// @param index the last index included in the snapshot
  /// @throws IOException if the snapshot cannot be used. The state must then be unchanged or empty,
  ///   and the log tries an older snapshot or stops
  void restore(InputStream snapshot, long index, long term) throws IOException;

  /// Called before a leader's snapshot replaces the log. This call can overlap the others.
  ///
  /// @param start the unverified beginning of the snapshot
  /// @return whether the snapshot lacks applied entries, so that a copy of the log must be kept
  /// @throws IOException to reject the snapshot, which the leader then sends again
  default boolean prepareReplacement(InputStream start) throws IOException {
    return false;
  }

  /// Resets the state to empty. The log then applies all entries from the beginning.
  void clear();

  /// Returns the last index that the state machine has recovered from its own storage, or -1 if
  /// none. If the returned index is not below the newest snapshot's index, the log does not restore
  /// the snapshot, and applies only the entries after the returned index.
  ///
  /// Called once each time an existing log is opened or rejoined. Not called when a log is created
  /// or joined for the first time.
  default long heldIndex() {
    return -1;
  }

  /// Returns the term of the entry at [#heldIndex], or -1 if unknown. If the log has a different
  /// term at that index, the state has diverged from the log. The state is then cleared and the log
  /// stops. When reopened, the log rebuilds the whole state.
  default long heldTerm() {
    return -1;
  }

  /// Called when the entry at `index` changes the log's membership. These calls and the calls to
  /// [#apply] arrive in index order.
  default void membersChanged(long index, Set<LogMember> members) {}
}
