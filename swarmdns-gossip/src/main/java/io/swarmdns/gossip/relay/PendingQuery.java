package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.route.PheromoneRouter;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswers;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A query on its way to its one outcome. Confined to the thread that has it.
final class PendingQuery {
  private static final Logger LOG = LoggerFactory.getLogger(PendingQuery.class);

  /// What a query holds beside its bytes, here and where its client waits. Roughly.
  private static final long OVERHEAD_BYTES = 512;

  /// One that ends whoever reads it must not go round.
  private static final int ATTEMPTS_MAX = 2;

  /// Peers that may turn out to be behind before the newest answer so far is used.
  static final int BEHIND_MAX = 8;

  /// A peer's answer.
  ///
  /// @param message the message that contained the answer
  /// @param slot the peer's
  /// @param edit the last one that the answer certainly includes; [SeenEdits#NONE] if unknown
  record Reply(RelayedAnswer answer, RelayedAnswers message, int slot, long edit) {}

  private final int group;
  private final ClientQuery query;
  private final RelayReply reply;
  private final AtomicLong pendingBytes;
  private final long firstDeadlineNanos;
  private long deadlineNanos;
  private int lastSlot = PheromoneRouter.NO_PEER;
  private int attempts;
  private int outstanding;
  private SeenEdits.@Nullable Seen seen;
  private @Nullable Reply fallback;
  private @Nullable BitSet behind;
  private boolean ended;

  /// @param pendingBytes what all queries without an outcome hold, this one included
  /// @param deadlineNanos when it has failed, if there is no answer by then
  PendingQuery(
      int group, ClientQuery query, RelayReply reply, AtomicLong pendingBytes, long deadlineNanos) {
    this.group = group;
    this.query = query;
    this.reply = reply;
    this.pendingBytes = pendingBytes;
    this.firstDeadlineNanos = deadlineNanos;
    this.deadlineNanos = deadlineNanos;
  }

  static long bytesOf(ClientQuery query) {
    return OVERHEAD_BYTES + query.message().length;
  }

  int group() {
    return group;
  }

  ClientQuery query() {
    return query;
  }

  /// See [RelayReply#hasLocalAnswer].
  boolean hasLocalAnswer() {
    return reply.hasLocalAnswer();
  }

  /// A peer has replied, but lacks the zone or a current copy of it. Unlike a failure, this does
  /// not count against the limit of two peers.
  void markBehind(int slot) {
    if (behind == null) {
      behind = new BitSet();
    }
    behind.set(slot);
    attempts = behind.cardinality() < BEHIND_MAX ? attempts - 1 : ATTEMPTS_MAX;
  }

  /// These slots, without the peers that were [#markBehind].
  int[] untried(int[] slots) {
    var tried = behind;
    return tried == null ? slots : IntStream.of(slots).filter(slot -> !tried.get(slot)).toArray();
  }

  /// The slot of the peer that was asked last, or [PheromoneRouter#NO_PEER].
  int lastSlot() {
    return lastSlot;
  }

  /// A peer is asked, the second one while the first may still answer.
  void sentTo(int slot) {
    attempts++;
    lastSlot = slot;
    outstanding++;
  }

  /// The link to a peer that was asked has ended: it may be asked again by another one.
  void lostLink() {
    outstanding--;
    lastSlot = PheromoneRouter.NO_PEER;
  }

  /// Whether one more peer may be asked: two are at most, and none once there is an outcome.
  boolean mayRetry() {
    return attempts < ATTEMPTS_MAX && !ended;
  }

  /// A peer that was asked will not answer.
  void attemptFailed() {
    outstanding--;
  }

  /// Whether nobody is left who may answer.
  boolean isAbandoned() {
    return outstanding == 0 && !ended;
  }

  /// Extends the original deadline, so repeated waits do not add up.
  void extendDeadline(long nanos) {
    deadlineNanos = firstDeadlineNanos + nanos;
  }

  void limitDeadline(long nanos) {
    deadlineNanos = Math.min(deadlineNanos - nanos, 0) + nanos; // nanoseconds may have wrapped
  }

  /// Whether it has waited for as long as a query may.
  boolean isTimedOut(long nowNanos) {
    return !ended && nowNanos - deadlineNanos >= 0;
  }

  boolean hasEnded() {
    return ended;
  }

  /// What its client may have seen before it asked.
  void setNewestSeen(SeenEdits.Seen newest) {
    seen = newest;
  }

  /// Who has what its client may have seen, if an answer with this last edit has not; else
  /// [PheromoneRouter#NO_PEER]. Once only: the next answer counts, whatever it has.
  int slotWithNewerEdit(long edit) {
    return seen != null && fallback == null && !ended && edit < seen.edit()
        ? seen.slot()
        : PheromoneRouter.NO_PEER;
  }

  /// Whether its client may have seen a later edit than this one.
  boolean hasSeenLaterThan(long edit) {
    return seen != null && edit != SeenEdits.NONE && edit < seen.edit();
  }

  /// Keeps the newest of the answers that may be out of date, in case no better one arrives.
  void keepFallback(Reply candidate) {
    if (fallback == null || candidate.edit() > fallback.edit()) {
      fallback = candidate;
    }
  }

  @Nullable Reply fallback() {
    return fallback;
  }

  /// The client gets this answer, or none where none is due. This and the other do nothing once
  /// there is an outcome.
  void ended(RelayedAnswer answer) {
    if (answer.getOutcome() == RelayedAnswer.Outcome.NONE_DUE) {
      end(RelayReply::unanswered);
    } else {
      byte[] message = answer.getMessage().toByteArray();
      end(to -> to.answered(message));
    }
  }

  void failed() {
    end(RelayReply::failed);
  }

  private void end(Consumer<RelayReply> outcome) {
    if (ended) {
      return;
    }
    ended = true;
    pendingBytes.addAndGet(-bytesOf(query));
    try {
      outcome.accept(reply);
    } catch (RuntimeException e) {
      // The queries beside it must have their outcomes all the same.
      LOG.error("the outcome of a relayed query was not taken", e);
    }
  }
}
