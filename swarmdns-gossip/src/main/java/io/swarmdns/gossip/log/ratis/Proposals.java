package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogException;
import io.swarmdns.gossip.log.LogOverloadedException;
import io.swarmdns.gossip.log.OutcomeUnknownException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Tracks the proposals in flight on this node, and limits their number and total size.
///
/// Also records whether Ratis has started to append each proposal. If a proposal fails before the
/// append, the entry is not in the log. If it fails later, the outcome is unknown. The error from
/// Ratis does not distinguish these cases: it is "not the leader" in both. Thread-safe.
final class Proposals {
  private final int entriesMax;
  private final long bytesMax;
  private final Map<Long, Proposal> inFlight = new ConcurrentHashMap<>();
  private final AtomicLong nextCallId = new AtomicLong();
  private int entries;
  private long bytes;
  private long progressNanos;

  Proposals(int entriesMax, long bytesMax) {
    this.entriesMax = entriesMax;
    this.bytesMax = bytesMax;
  }

  /// One proposed entry that is not yet committed.
  static final class Proposal {
    final long callId;
    final CompletableFuture<Long> future = new CompletableFuture<>();
    private final int bytes;
    private volatile boolean appending;

    private Proposal(long callId, int bytes) {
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
      if (entries == 0) {
        progressNanos = System.nanoTime();
      }
      entries++;
      bytes += entryBytes;
    }
    var proposal = new Proposal(nextCallId.incrementAndGet(), entryBytes);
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

  /// Returns how long proposals have been in flight without any of them completing.
  synchronized Duration stalledFor() {
    return entries == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - progressNanos);
  }

  private boolean end(Proposal proposal) {
    if (inFlight.remove(proposal.callId) == null) {
      return false;
    }
    synchronized (this) {
      progressNanos = System.nanoTime();
      entries--;
      bytes -= proposal.bytes;
    }
    return true;
  }
}
