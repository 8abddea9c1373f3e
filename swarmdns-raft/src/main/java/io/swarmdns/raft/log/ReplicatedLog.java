package io.swarmdns.raft.log;

import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// One node's interface to a log that is replicated with Raft (Ongaro 2014).
///
/// An entry is committed once a majority of the voters has stored it durably. Every member applies
/// committed entries to its [LogStateMachine] in the same order.
///
/// All methods are thread-safe and return without waiting for other nodes. Futures complete on the
/// log's threads, so callbacks must not block. Callbacks of [#propose] also must not call the log,
/// because its locks may be held. Futures fail with a [LogException]; the subclass indicates
/// whether the entry may still be committed.
public interface ReplicatedLog extends AutoCloseable {
  /// Appends an entry. Only the leader accepts proposals.
  ///
  /// The future completes with the entry's index once the entry is committed *and* applied on this
  /// node. Otherwise it fails with one of these exceptions:
  ///
  /// - [NotLeaderException]: this node is not the leader. The entry was not appended.
  /// - [LogOverloadedException]: too many entries or bytes are in flight. The entry was not
  ///   appended.
  /// - [LogUnavailableException]: this node's log does not accept entries at present. The entry was
  ///   not appended.
  /// - [OutcomeUnknownException]: leadership was lost, or the log failed, while the entry was in
  ///   flight. The entry may or may not be committed later.
  ///
  /// @param entry 1 to [#entryBytesMax()] bytes, which the caller must not modify afterwards
  /// @throws IllegalArgumentException if the entry's size is out of range
  CompletableFuture<Long> propose(byte[] entry);

  /// Returns the maximum size, in bytes, of an entry that [#propose] accepts.
  int entryBytesMax();

  /// Returns this node's current view of the log. Does not contend with appends for any lock.
  LogStatus status();

  /// Returns the leader's peer ID, if known. Cheaper than [#status], for callers that need the
  /// leader for every edit.
  default Optional<String> leader() {
    return status().leader();
  }

  /// Registers a listener for all future events. Events are delivered one at a time on a separate
  /// thread, so the listener is allowed to block briefly. If this node is already the leader, the
  /// listener first receives [LogListener#leadershipGained].
  void subscribe(LogListener listener);

  /// Changes the log's membership. Only the leader accepts membership changes, and only one at a
  /// time. The future completes once the new configuration is committed. It fails in the same ways
  /// as [#propose], or with [MemberChangeRefusedException] if the change is invalid for the current
  /// members.
  CompletableFuture<Void> changeMembers(MemberChange change);

  /// Transfers leadership to an up-to-date voter. Must be called on the leader. The future
  /// completes once the target is the leader.
  CompletableFuture<Void> transferLeadership(String peerId);

  /// Sends the commit index to the followers immediately, instead of with the next entry or
  /// heartbeat. Must be called on the leader. The future completes once a majority has responded to
  /// requests that were sent after this call, which proves that no later leader existed at the time
  /// of the call.
  CompletableFuture<Void> broadcastCommit();

  /// Returns the current delays of this node's writes. Does not wait for the disk.
  default Set<WriteDelay> writeDelays() {
    return Set.of();
  }

  /// Returns the log's background tasks that keep failing or hang.
  default List<TaskFailure> failures() {
    return List.of();
  }

  /// Requests a snapshot of the applied state, even if the configured threshold has not been
  /// reached. The snapshot is written in the background; [LogStatus#snapshotIndex()] advances when
  /// it is complete.
  void requestSnapshot();

  /// Opens the newest snapshot, or returns empty if there is none. The caller must close the
  /// snapshot.
  default Optional<SavedSnapshot> openSnapshot() throws IOException {
    return Optional.empty();
  }

  /// Returns the entries after `index`, up to this node's commit index. Entries that are no longer
  /// cached are read from disk.
  ///
  /// @param index the exclusive start index, or -1 to read from the beginning
  /// @param bytesMax the limit on the total size; the first entry is returned even if it is larger
  /// @return empty if log compaction has deleted some of the entries on this node
  Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException;

  /// Returns the term of the entry at an index, or empty if the entry is not in this node's log.
  default OptionalLong termAt(long index) {
    return OptionalLong.empty();
  }

  /// Uses this address for future connections to a peer, overriding the address in the log's
  /// configuration.
  default void updateAddress(String peerId, String host, int port) {}

  /// Returns this node's view of the log's members and their voting roles.
  default Set<LogMember> members() {
    return status().members();
  }

  /// Stops the log on this node. Operations in flight fail with [OutcomeUnknownException].
  @Override
  void close();
}
