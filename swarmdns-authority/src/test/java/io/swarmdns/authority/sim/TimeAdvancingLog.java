package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A wrapper for a simulated log. Its futures advance virtual time while a caller waits for them.
///
/// @param advance advances virtual time by one step
record TimeAdvancingLog(ReplicatedLog log, Runnable advance) implements ForwardingLog {
  private static final int STEPS_MAX = 500_000;

  private static final class AdvancingFuture<T> extends CompletableFuture<T> {
    private final Runnable advance;

    AdvancingFuture(CompletableFuture<T> future, Runnable advance) {
      this.advance = advance;
      var _ =
          future.whenComplete((value, failure) -> {
            if (failure == null) {
              complete(value);
            } else {
              completeExceptionally(failure);
            }
          });
    }

    @Override
    public T get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      for (int step = 0; step < STEPS_MAX && !isDone(); step++) {
        advance.run();
      }
      return super.get(0, unit);
    }
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    return new AdvancingFuture<>(log.propose(entry), advance);
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    return new AdvancingFuture<>(log.changeMembers(change), advance);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    return new AdvancingFuture<>(log.transferLeadership(peerId), advance);
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    return new AdvancingFuture<>(log.broadcastCommit(), advance);
  }
}
