package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.LoadReport;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedAnswer.Outcome;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.RelayedQuery;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/// Opens simulated relay links, for which the test supplies the peers' replies.
final class FakeLinks implements RelayLink.Opener {
  private final Map<String, FakeLink> current = new HashMap<>();
  int opened;

  @Override
  public RelayLink open(RelayPeer peer, RelayLink.Listener events) {
    opened++;
    var link = new FakeLink(events);
    current.put(peer.name(), link);
    return link;
  }

  /// Returns the most recently opened link to a peer.
  FakeLink to(String peer) {
    return Optional.ofNullable(current.get(peer)).orElseThrow();
  }

  static final class FakeLink implements RelayLink {
    final Deque<RelayedQueries> sent = new ArrayDeque<>();
    final Deque<RelayedQueries> scouts = new ArrayDeque<>();
    private final Listener events;
    boolean ready = true;

    /// The last applied edit that the peer reports in its replies, if any.
    OptionalLong edit = OptionalLong.empty();

    /// A newer edit that the peer reports as having arrived while it was answering, if any.
    OptionalLong newerEdit = OptionalLong.empty();

    boolean ended;

    FakeLink(Listener events) {
      this.events = events;
    }

    @Override
    public boolean isReady() {
      return ready;
    }

    @Override
    public void send(RelayedQueries queries) {
      assertFalse(ended);
      (queries.getQueriesCount() == 0 ? scouts : sent).add(queries);
    }

    @Override
    public void close() {
      ended = true;
    }

    /// Sends the peer's initial message, and answers the first scout (a probe without queries).
    void join() {
      reportDraining(false);
      answerScout();
    }

    void answerScout() {
      deliver(RelayedAnswers.newBuilder().setNumber(scouts.remove().getNumber()));
    }

    /// Sends an unsolicited message that reports whether the peer is draining.
    void reportDraining(boolean draining) {
      deliver(RelayedAnswers.newBuilder().setDraining(draining));
    }

    void deliver(RelayedAnswers.Builder message) {
      if (!ended) {
        events.received(message.setLoad(LoadReport.newBuilder().setServiceNanos(3_000)).build());
      }
    }

    void disconnect() {
      if (!ended) {
        ended = true;
        events.ended();
      }
    }

    /// Answers the oldest unanswered batch, with the same outcome for every query.
    RelayedQueries answer(Outcome outcome) {
      return answer(query -> answerOf(outcome, query));
    }

    RelayedQueries answer(Function<RelayedQuery, RelayedAnswer> answers) {
      var message = sent.remove();
      var reply = answersTo(message, answers);
      edit.ifPresent(last -> reply.putEdits(DispatcherFixture.GROUP, last));
      newerEdit.ifPresent(last -> reply.putNewerEdits(DispatcherFixture.GROUP, last));
      deliver(reply);
      return message;
    }
  }

  static RelayedAnswers.Builder answersTo(
      RelayedQueries message, Function<RelayedQuery, RelayedAnswer> answers) {
    return RelayedAnswers.newBuilder()
        .setNumber(message.getNumber())
        .addAllAnswers(message.getQueriesList().stream().map(answers).toList());
  }

  /// Returns an answer with the given outcome. For `ANSWERED`, the message is the query with one
  /// byte appended.
  static RelayedAnswer answerOf(Outcome outcome, RelayedQuery query) {
    var answer = RelayedAnswer.newBuilder().setOutcome(outcome);
    return outcome == Outcome.ANSWERED
        ? answer.setMessage(query.getMessage().concat(ByteString.copyFrom(new byte[1]))).build()
        : answer.build();
  }
}
