package io.swarmdns.raft.log;

import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// A [ReplicatedLog] that delegates all methods to another log, unless they are overridden.
public interface ForwardingLog extends ReplicatedLog {
  /// Returns the delegate.
  ReplicatedLog log();

  @Override
  default CompletableFuture<Long> propose(byte[] entry) {
    return log().propose(entry);
  }

  @Override
  default int entryBytesMax() {
    return log().entryBytesMax();
  }

  @Override
  default LogStatus status() {
    return log().status();
  }

  @Override
  default Optional<String> leader() {
    return log().leader();
  }

  @Override
  default void subscribe(LogListener listener) {
    log().subscribe(listener);
  }

  @Override
  default CompletableFuture<Void> changeMembers(MemberChange change) {
    return log().changeMembers(change);
  }

  @Override
  default CompletableFuture<Void> transferLeadership(String peerId) {
    return log().transferLeadership(peerId);
  }

  @Override
  default CompletableFuture<Void> broadcastCommit() {
    return log().broadcastCommit();
  }

  @Override
  default Set<WriteDelay> writeDelays() {
    return log().writeDelays();
  }

  @Override
  default void requestSnapshot() {
    log().requestSnapshot();
  }

  @Override
  default List<TaskFailure> failures() {
    return log().failures();
  }

  @Override
  default Optional<SavedSnapshot> openSnapshot() throws IOException {
    return log().openSnapshot();
  }

  @Override
  default Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException {
    return log().committedAfter(index, bytesMax);
  }

  @Override
  default OptionalLong termAt(long index) {
    return log().termAt(index);
  }

  @Override
  default void updateAddress(String peerId, String host, int port) {
    log().updateAddress(peerId, host, port);
  }

  @Override
  default void close() {
    log().close();
  }
}
