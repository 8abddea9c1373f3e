package io.swarmdns.raft.log;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A [ReplicatedLog] for tests to subclass. Every method except `close` throws an exception unless
/// overridden.
public abstract class StubLog implements ReplicatedLog {
  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int entryBytesMax() {
    throw new UnsupportedOperationException();
  }

  @Override
  public LogStatus status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void subscribe(LogListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void requestSnapshot() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
