package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogException;
import io.swarmdns.raft.log.LogOverloadedException;
import io.swarmdns.raft.log.OutcomeUnknownException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Tracks the proposals in flight on this node, and limits their number and total size.
///
/// Also records whether Ratis has started to append each proposal. If a proposal fails before the
/// append, the entry is not in the log. If it fails later, the outcome is unknown. The error from
/// Ratis does not distinguish these cases: it is "not the leader" in both. Thread-safe.
final class Proposals {
  /// How long a slow commit counts if no other commit follows.
  private static final Duration DELAY_MEMORY = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final int entriesMax;
  private final long bytesMax;
  private final Map<Long, Proposal> inFlight = new ConcurrentHashMap<>();
  private final AtomicLong nextCallId = new AtomicLong();
  private int entries;
  private long bytes;
  private long lastCommitNanos;
  private long lastCommitDelayNanos;

  Proposals(int entriesMax, long bytesMax, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.entriesMax = entriesMax;
    this.bytesMax = bytesMax;
  }

  /// One proposed entry that is not yet committed.
  static final class Proposal {
    final long callId;
    final CompletableFuture<Long> future = new CompletableFuture<>();
    private final int bytes;
    private final long beganNanos;
    private volatile boolean appending;

    private Proposal(long callId, int bytes, long beganNanos) {
      this.beganNanos = beganNanos;
      this.callId = callId;
      this.bytes = bytes;
    }
  }

  /// Registers a proposal and reserves capacity for it.
  ///
  /// @throws LogOverloadedException if a limit would be exceeded
  Proposal begin(int entryBytes) {
    synchronized (this) {
      if (entries >= entriesMax || bytes + entryBytes > bytesMax) {
        throw new LogOverloadedException(
            "the replicated log is overloaded: "
                + entries
                + " entries with "
                + bytes
                + " bytes are in flight, and the limits are "
                + entriesMax
                + " entries and "
                + bytesMax
                + " bytes; try again later");
      }
      entries++;
      bytes += entryBytes;
    }
    var proposal = new Proposal(nextCallId.incrementAndGet(), entryBytes, nanoTime.getAsLong());
    inFlight.put(proposal.callId, proposal);
    return proposal;
  }

  /// Records that Ratis has started to append the proposal, so the entry may now be in the log.
  void appending(long callId) {
    var proposal = inFlight.get(callId);
    if (proposal != null) {
      proposal.appending = true;
    }
  }

  void committed(Proposal proposal, long index) {
    if (end(proposal)) {
      recordCommit(proposal);
      proposal.future.complete(index);
    }
  }

  /// Fails a proposal. If Ratis had started to append it, the outcome is unknown. Otherwise
  /// `ifNotAppended` converts the cause to the exception to report.
  void failed(
      Proposal proposal,
      @Nullable Throwable cause,
      Function<@Nullable Throwable, LogException> ifNotAppended) {
    if (end(proposal)) {
      proposal.future.completeExceptionally(
          proposal.appending
              ? new OutcomeUnknownException("leadership was lost or the log failed", cause)
              : ifNotAppended.apply(cause));
    }
  }

  /// Fails a proposal that was never appended, or was rolled back.
  void refused(Proposal proposal, LogException why) {
    if (end(proposal)) {
      proposal.future.completeExceptionally(why);
    }
  }

  /// Fails all proposals in flight with an unknown outcome, because the log has stopped.
  void failAll(String why) {
    for (var proposal : inFlight.values()) {
      if (end(proposal)) {
        proposal.future.completeExceptionally(new OutcomeUnknownException(why, null));
      }
    }
  }

  /// Returns how long commits currently take. A recent commit counts too, because with a slow disk
  /// the result would otherwise fall to zero after each commit.
  synchronized Duration commitDelay() {
    long now = nanoTime.getAsLong();
    long nanos = now - lastCommitNanos < DELAY_MEMORY.toNanos() ? lastCommitDelayNanos : 0;
    for (var proposal : inFlight.values()) {
      nanos = Math.max(nanos, now - proposal.beganNanos);
    }
    return Duration.ofNanos(nanos);
  }

  private synchronized void recordCommit(Proposal proposal) {
    lastCommitNanos = nanoTime.getAsLong();
    lastCommitDelayNanos = lastCommitNanos - proposal.beganNanos;
  }

  private boolean end(Proposal proposal) {
    if (inFlight.remove(proposal.callId) == null) {
      return false;
    }
    synchronized (this) {
      entries--;
      bytes -= proposal.bytes;
    }
    return true;
  }
}
