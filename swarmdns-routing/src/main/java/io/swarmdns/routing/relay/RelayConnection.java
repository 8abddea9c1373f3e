package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedQueries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// Tracks one link's unanswered messages, and collects the queries for its next message. Confined
/// to the relay thread.
final class RelayConnection {
  /// The maximum number of unanswered queries per link, enough for 100,000 queries per second at a
  /// round-trip time of 160 ms. Further queries go to other peers.
  static final int OUTSTANDING_MAX = 16_384;

  /// The time for which an unanswered message is tracked.
  private static final long RETENTION_NANOS = RelayDispatcher.QUERY_TIMEOUT_NANOS;

  /// The result of matching a peer's reply to a sent message by its number.
  sealed interface Match {
    record Awaited(SentBatch sent) implements Match {}

    /// The reply is for a message that has already expired.
    record Late() implements Match {}

    /// The reply is for a message that was never sent or has already been answered.
    record Unknown() implements Match {}
  }

  private final RelayLink link;
  private final Map<Long, SentBatch> sent = new LinkedHashMap<>();
  private List<PendingQuery> unsent = new ArrayList<>();
  private final List<Runnable> probes = new ArrayList<>();
  private int outstanding;

  /// The send time of the first message since the peer's last reply. Valid only while `awaitsReply`
  /// is true.
  private long silentSinceNanos;

  private boolean awaitsReply;
  private long lastNumber;
  private int expired;

  RelayConnection(RelayLink link) {
    this.link = link;
  }

  /// Returns whether the link can accept another query.
  boolean hasCapacity() {
    return outstanding < OUTSTANDING_MAX && link.isReady();
  }

  /// Adds a query to the next message.
  ///
  /// @return whether that message is now full
  boolean add(PendingQuery query) {
    unsent.add(query);
    outstanding++;
    return unsent.size() == RelayMessages.QUERIES_MAX;
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /// Sends the added queries as one message. If there are none, the message is a scout, which
  /// requests only the peer's load and log indexes.
  void send(long nowNanos) {
    if (!awaitsReply) {
      awaitsReply = true;
      silentSinceNanos = nowNanos;
    }
    var message = RelayedQueries.newBuilder().setNumber(++lastNumber).setUnderstandsBehind(true);
    unsent.forEach(query -> message.addQueries(RelayMessages.of(query.query())));
    sent.put(lastNumber, new SentBatch(unsent, nowNanos));
    unsent = new ArrayList<>();
    link.send(message.build());
  }

  /// Records that a message has arrived from the peer.
  void markReceived() {
    awaitsReply = false;
    probes.forEach(Runnable::run);
    probes.clear();
  }

  /// Runs an action at the peer's next message. All waiting actions share one scout.
  void probe(Runnable onReply, long nowNanos) {
    probes.add(onReply);
    if (!awaitsReply) {
      send(nowNanos);
    }
  }

  /// Returns whether the peer has sent nothing for `nanos` after a request.
  boolean isSilentFor(long nanos, long nowNanos) {
    return awaitsReply && nowNanos - silentSinceNanos >= nanos;
  }

  /// Matches a reply to the sent message with this number, and stops tracking that message.
  Match match(long number) {
    var awaited = sent.remove(number);
    if (awaited != null) {
      outstanding -= awaited.queries().size();
      return new Match.Awaited(awaited);
    }
    if (expired == 0 || number > lastNumber) {
      return new Match.Unknown();
    }
    expired--;
    return new Match.Late();
  }

  /// Marks and returns the messages that have become overdue since the last call. Their answers are
  /// still accepted.
  ///
  /// @param isOverdue tests a message by its send time
  List<SentBatch> newlyOverdue(LongPredicate isOverdue) {
    var overdue = new ArrayList<SentBatch>();
    for (var message : sent.values()) {
      if (!message.isOverdue() && isOverdue.test(message.sentNanos())) {
        message.markOverdue();
        overdue.add(message);
      }
    }
    return overdue;
  }

  /// Stops tracking the messages that are older than the query timeout.
  void expire(long nowNanos) {
    var each = sent.values().iterator();
    while (each.hasNext()) {
      var oldest = each.next();
      if (nowNanos - oldest.sentNanos() < RETENTION_NANOS) {
        return;
      }
      each.remove();
      outstanding -= oldest.queries().size();
      expired++;
    }
  }

  /// Returns all unanswered queries on this link, including those not sent yet.
  List<PendingQuery> queries() {
    return Stream.concat(
            sent.values().stream().flatMap(message -> message.queries().stream()), unsent.stream())
        .toList();
  }

  boolean awaitsAnswers() {
    return !sent.isEmpty();
  }

  /// Returns whether any message other than an overdue scout is unanswered.
  boolean needsPolling() {
    return sent.values().stream().anyMatch(message -> !message.isScout() || !message.isOverdue());
  }

  void close() {
    link.close();
  }
}
