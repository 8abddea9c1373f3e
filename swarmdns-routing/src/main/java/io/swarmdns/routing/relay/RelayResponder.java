package io.swarmdns.routing.relay;

import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.peer.identity.TokenBucket;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.RelayedQuery;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the reply to each message of relayed queries. Rejects queries as overloaded if relayed
/// queries have exhausted their CPU share on this node. Thread-safe.
final class RelayResponder {
  private static final Logger LOG = LoggerFactory.getLogger(RelayResponder.class);
  private static final double FAULTS_LOGGED_PER_SECOND = 1 / 60.0;

  private static final RelayedAnswer NO_RESPONSE = without(RelayedAnswer.Outcome.NONE_DUE);
  private static final RelayedAnswer NOT_HERE = without(RelayedAnswer.Outcome.NOT_HERE);
  private static final RelayedAnswer OVERLOADED = without(RelayedAnswer.Outcome.OVERLOADED);
  private static final RelayedAnswer FAILED = without(RelayedAnswer.Outcome.FAILED);

  private final RelayedQueryHandler handler;
  private final LocalCopies local;
  private final RelayLoadLimiter load;
  private final RelayServiceCounters counters;
  private final LongSupplier clock;
  private final TokenBucket faultsLogged;

  /// @param clock a monotonic clock in nanoseconds
  RelayResponder(
      RelayedQueryHandler handler,
      LocalCopies local,
      RelayLoadLimiter load,
      RelayServiceCounters counters,
      LongSupplier clock) {
    this.handler = handler;
    this.local = local;
    this.load = load;
    this.counters = counters;
    this.clock = clock;
    faultsLogged = new TokenBucket(1, FAULTS_LOGGED_PER_SECOND, clock.getAsLong());
  }

  private static RelayedAnswer without(RelayedAnswer.Outcome outcome) {
    return RelayedAnswer.newBuilder().setOutcome(outcome).build();
  }

  /// @param message a message that has passed [RelayMessages#violation]
  RelayedAnswers.Builder answer(RelayedQueries message) {
    long arrived = clock.getAsLong();
    boolean behind = !local.isCurrent();
    var before = local.appliedEdits();
    // A starting node learns from the reply to its first scout which groups this node holds.
    var answers =
        RelayedAnswers.newBuilder()
            .setNumber(message.getNumber())
            .setBehind(behind)
            .putAllEdits(before);
    var admission = load.admission(arrived);
    var admitted = message.getQueriesList().stream().filter(admission::includes).toList();
    int rejected = message.getQueriesCount() - admitted.size();
    load.arrived(admitted.size(), rejected, arrived);
    counters.overloaded().add(rejected);
    if (admitted.isEmpty()) {
      return answers
          .addAllAnswers(Collections.nCopies(rejected, OVERLOADED))
          .setLoad(load.report(0, arrived));
    }
    boolean mayAnswer = !behind || message.getUnderstandsBehind();
    var results = (mayAnswer ? answerAll(admitted) : notHere(admitted.size())).iterator();
    for (var query : message.getQueriesList()) {
      answers.addAnswers(admission.includes(query) ? results.next() : OVERLOADED);
    }
    local
        .visibleEdits()
        .forEach((group, edit) -> {
          if (!edit.equals(before.get(group))) {
            answers.putNewerEdits(group, edit);
          }
        });
    long now = clock.getAsLong();
    long workedNanos = load.answered(admitted.size(), now - arrived, now);
    return answers.setLoad(load.report(workedNanos, now));
  }

  private List<RelayedAnswer> notHere(int count) {
    counters.notHere().add(count);
    return Collections.nCopies(count, NOT_HERE);
  }

  private List<RelayedAnswer> answerAll(List<RelayedQuery> queries) {
    int count = queries.size();
    try {
      var outcomes = handler.answer(RelayMessages.queries(queries));
      if (outcomes.size() == count) {
        return outcomes.stream().map(this::toMessage).toList();
      }
      throw new IllegalStateException(
          "the query handler returned " + outcomes.size() + " outcomes for " + count + " queries");
    } catch (RuntimeException e) {
      // A query that triggers a bug must not close the stream, which other queries share.
      if (faultsLogged.tryAcquire(clock.getAsLong())) {
        LOG.error("cannot answer queries relayed by another node", e);
      }
      counters.failed().add(count);
      return Collections.nCopies(count, FAILED);
    }
  }

  private RelayedAnswer toMessage(RelayedQueryHandler.Outcome outcome) {
    return switch (outcome) {
      case RelayedQueryHandler.Outcome.Answer(byte[] message, var account) -> {
        counters.answered().increment();
        yield RelayedAnswer.newBuilder()
            .setMessage(UnsafeByteOperations.unsafeWrap(message))
            .setAccount(account)
            .build();
      }
      case RelayedQueryHandler.Outcome.NoResponse() -> {
        counters.answered().increment();
        yield NO_RESPONSE;
      }
      case RelayedQueryHandler.Outcome.NotHere() -> {
        counters.notHere().increment();
        yield NOT_HERE;
      }
      case RelayedQueryHandler.Outcome.Overloaded() -> {
        counters.overloaded().increment();
        yield OVERLOADED;
      }
    };
  }

  /// Returns the time to wait before reading the next message.
  long readDelayNanos() {
    return load.readDelayNanos(clock.getAsLong());
  }

  /// Builds an unsolicited load report.
  RelayedAnswers.Builder loadReport() {
    return RelayedAnswers.newBuilder().setLoad(load.report(0, clock.getAsLong()));
  }
}
