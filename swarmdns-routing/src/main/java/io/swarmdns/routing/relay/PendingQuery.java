package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state of a relayed query until it completes, which happens exactly once. Not thread-safe:
/// only one thread owns the query at a time.
final class PendingQuery {
  private static final Logger LOG = LoggerFactory.getLogger(PendingQuery.class);

  /// The approximate memory that a pending query uses in addition to its DNS message, counting both
  /// the relay's state and the frontend's state for the client.
  private static final long OVERHEAD_BYTES = 512;

  /// The maximum number of peers to try, so that a query that crashes its recipient cannot crash
  /// every node.
  private static final int ATTEMPTS_MAX = 2;

  /// The number of out-of-date peers to try before the newest answer so far is used.
  static final int BEHIND_MAX = 8;

  /// A peer's answer.
  ///
  /// @param message the message that contained the answer
  /// @param slot the router slot of the peer
  /// @param edit the last edit that the answer is known to include, or [SeenEdits#NONE] if unknown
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
  private boolean hasMetOverload;
  private boolean mayHaveMoved;
  private boolean ended;

  /// @param pendingBytes the shared count of the memory used by all pending queries, including this
  ///   one
  /// @param deadlineNanos the time at which the query fails if it has no answer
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

  boolean hasLocalAnswer() {
    return reply.hasLocalAnswer();
  }

  /// Records that a peer has replied, but lacks the zone or has only an outdated copy. Unlike a
  /// failure, such a reply does not count against [#ATTEMPTS_MAX]; it counts against [#BEHIND_MAX].
  void markBehind(int slot) {
    if (behind == null) {
      behind = new BitSet();
    }
    behind.set(slot);
    attempts = behind.cardinality() < BEHIND_MAX ? attempts - 1 : ATTEMPTS_MAX;
  }

  /// Records that the zone may have left the query's placement group, so that any peer may hold it.
  void markMoved() {
    mayHaveMoved = true;
  }

  boolean mayHaveMoved() {
    return mayHaveMoved;
  }

  /// Returns the given slots without the peers recorded by [#markBehind].
  int[] untried(int[] slots) {
    var tried = behind;
    return tried == null ? slots : IntStream.of(slots).filter(slot -> !tried.get(slot)).toArray();
  }

  /// Returns the slot of the peer that was tried last, or [PheromoneRouter#NO_PEER].
  int lastSlot() {
    return lastSlot;
  }

  /// Records an attempt. An earlier attempt may still be outstanding.
  void sentTo(int slot) {
    attempts++;
    lastSlot = slot;
    outstanding++;
  }

  /// Records that an attempt's link has closed. The same peer may be retried on a new link.
  void lostLink() {
    outstanding--;
    lastSlot = PheromoneRouter.NO_PEER;
  }

  /// Returns whether the query is allowed to go to another peer: the query is still pending and has
  /// had fewer than two attempts.
  boolean mayRetry() {
    return attempts < ATTEMPTS_MAX && !ended;
  }

  /// Records that an attempt has ended without a usable answer.
  void attemptFailed() {
    outstanding--;
  }

  /// Records that a peer has rejected the query as overloaded, or that its link was full.
  void markOverload() {
    hasMetOverload = true;
  }

  /// Returns whether a retry over TCP would serve the client better than any other failure.
  boolean shouldBeShed() {
    return hasMetOverload && isSheddable(query, reply);
  }

  /// Returns whether a query that meets an overload is shed instead of failed.
  static boolean isSheddable(ClientQuery query, RelayReply reply) {
    return !query.isProven() && !reply.hasLocalAnswer();
  }

  /// Returns whether the query is still pending but has no outstanding attempt.
  boolean isAbandoned() {
    return outstanding == 0 && !ended;
  }

  /// Extends the deadline relative to the original deadline, so that repeated extensions do not
  /// accumulate.
  void extendDeadline(long nanos) {
    deadlineNanos = firstDeadlineNanos + nanos;
  }

  void limitDeadline(long nanos) {
    deadlineNanos = Math.min(deadlineNanos - nanos, 0) + nanos; // Safe against nanoTime overflow.
  }

  /// Returns whether the query is still pending and its deadline has passed.
  boolean isTimedOut(long nowNanos) {
    return !ended && nowNanos - deadlineNanos >= 0;
  }

  boolean hasEnded() {
    return ended;
  }

  /// Records the newest edit of the query's placement group that the client could have seen in an
  /// earlier answer.
  void setNewestSeen(SeenEdits.Seen newest) {
    seen = newest;
  }

  /// Checks an answer that includes edits only up to `edit`. If the client could already have seen
  /// a newer edit, returns the slot of the peer that supplied that edit. Otherwise returns
  /// [PheromoneRouter#NO_PEER]. A query is redirected in this way only once.
  int slotWithNewerEdit(long edit) {
    return seen != null && fallback == null && !ended && edit < seen.edit()
        ? seen.slot()
        : PheromoneRouter.NO_PEER;
  }

  /// Returns whether the client may have seen a later edit than the given one.
  boolean hasSeenLaterThan(long edit) {
    return seen != null && edit != SeenEdits.NONE && edit < seen.edit();
  }

  /// Keeps a possibly outdated answer as the fallback, if it is newer than the current fallback.
  /// The fallback is used if no up-to-date answer arrives.
  void keepFallback(Reply candidate) {
    if (fallback == null || candidate.edit() > fallback.edit()) {
      fallback = candidate;
    }
  }

  @Nullable Reply fallback() {
    return fallback;
  }

  /// Completes the query with a peer's result, which is either a DNS response or the decision not
  /// to respond. Like [#failed], does nothing if the query has already completed.
  void ended(RelayedAnswer answer) {
    if (answer.getOutcome() == RelayedAnswer.Outcome.NONE_DUE) {
      end(RelayReply::unanswered);
    } else {
      byte[] message = answer.getMessage().toByteArray();
      end(to -> to.answered(message, answer.getAccount()));
    }
  }

  void shed() {
    end(RelayReply::shed);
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
      // One failing callback must not prevent other queries from completing.
      LOG.error("cannot deliver the result of a relayed query", e);
    }
  }
}
