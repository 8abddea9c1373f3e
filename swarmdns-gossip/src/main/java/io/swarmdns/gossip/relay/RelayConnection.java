package io.swarmdns.gossip.relay;

import io.swarmdns.proto.RelayedQueries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// The messages on one link that have no answer yet, and the queries that go with the next.
/// Confined to the relaying thread.
final class RelayConnection {
  /// Queries without an answer at most, as many as 100,000 a second are over 160 ms. More go
  /// elsewhere.
  static final int OUTSTANDING_MAX = 16_384;

  /// How long a message is remembered.
  private static final long RETENTION_NANOS = RelayDispatcher.QUERY_TIMEOUT_NANOS;

  /// What a peer's message with some number answers.
  sealed interface Match {
    record Awaited(SentBatch sent) implements Match {}

    /// It is forgotten.
    record Late() implements Match {}

    /// It was never sent, or has been answered.
    record Unknown() implements Match {}
  }

  private final RelayLink link;
  private final Map<Long, SentBatch> sent = new LinkedHashMap<>();
  private List<PendingQuery> unsent = new ArrayList<>();
  private int outstanding;

  /// Since when it has been silent though it was asked; of no meaning while it was not.
  private long silentSinceNanos;

  private boolean awaitsReply;
  private long lastNumber;
  private int expired;

  RelayConnection(RelayLink link) {
    this.link = link;
  }

  /// Whether another query can go here.
  boolean hasCapacity() {
    return outstanding < OUTSTANDING_MAX && link.isReady();
  }

  /// Takes a query along with the next message.
  ///
  /// @return whether that is full
  boolean add(PendingQuery query) {
    unsent.add(query);
    outstanding++;
    return unsent.size() == RelayMessages.QUERIES_MAX;
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /// Sends the queries that were added; where there are none, a scout.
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

  /// The peer has said something.
  void markReceived() {
    awaitsReply = false;
  }

  /// Whether nothing has come for this time since the peer was asked. After a cut TCP may wait for
  /// as long as that took before it sends again: another connection is quicker.
  boolean isSilentFor(long nanos, long nowNanos) {
    return awaitsReply && nowNanos - silentSinceNanos >= nanos;
  }

  /// A message has come that answers the one with this number.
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

  /// The messages that are overdue from now on. Their answers are still taken.
  ///
  /// @param isOverdue tells it by the time at which a message was sent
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

  /// Forgets the messages that were sent so long ago that none of their queries waits any more.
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

  /// All queries that have no answer from here, sent or not.
  List<PendingQuery> queries() {
    return Stream.concat(
            sent.values().stream().flatMap(message -> message.queries().stream()), unsent.stream())
        .toList();
  }

  boolean awaitsAnswers() {
    return !sent.isEmpty();
  }

  void close() {
    link.close();
  }
}
