package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// One run of the log, from its start until it stops for any reason. The methods behave like those
/// of the same name in [RatisLog]. Leader-only methods are called only while this node is the
/// leader.
interface LogSession extends AutoCloseable {
  LogRole role();

  /// Returns the leader's peer ID, if known.
  Optional<String> leader();

  LogHealth health();

  LogStatus status();

  /// Returns whether the session has stopped because of a full disk, and the disk is still too full
  /// to reopen the log.
  boolean waitsForFreeSpace();

  CompletableFuture<Long> propose(byte[] entry);

  CompletableFuture<Void> changeMembers(MemberChange change);

  CompletableFuture<Void> transferLeadership(String peerId);

  CompletableFuture<Void> broadcastCommit();

  default Set<WriteDelay> writeDelays() {
    return Set.of();
  }

  void requestSnapshot();

  List<TaskFailure> failures();

  Optional<SavedSnapshot> openSnapshot() throws IOException;

  Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException;

  default OptionalLong termAt(long index) {
    return OptionalLong.empty();
  }

  default void updateAddress(String peerId, String host, int port) {}

  @Override
  void close();
}
