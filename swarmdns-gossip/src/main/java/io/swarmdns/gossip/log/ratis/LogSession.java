package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.CommittedEntries;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.gossip.log.MemberChange;
import io.swarmdns.gossip.log.SavedSnapshot;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// What keeps a log, from its start until it stops for whatever reason. The methods that [RatisLog]
/// has, too, do the same here; those for the leader are called while this node leads.
interface LogSession extends AutoCloseable {
  LogRole role();

  /// The leader's peer id, if it is known.
  Optional<String> leader();

  LogHealth health();

  LogStatus status();

  /// Whether it is closed for want of room on the disk, and there is none yet.
  boolean waitsForFreeSpace();

  CompletableFuture<Long> propose(byte[] entry);

  CompletableFuture<Void> changeMembers(MemberChange change);

  CompletableFuture<Void> transferLeadership(String peerId);

  CompletableFuture<Void> broadcastCommit();

  void requestSnapshot();

  Optional<SavedSnapshot> openSnapshot() throws IOException;

  Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException;

  default OptionalLong termAt(long index) {
    return OptionalLong.empty();
  }

  default void updateAddress(String peerId, String host, int port) {}

  @Override
  void close();
}
