package io.swarmdns.gossip.relay;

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

/// Links to peers that say what the test wants.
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

  /// The last link to a peer.
  FakeLink to(String peer) {
    return Optional.ofNullable(current.get(peer)).orElseThrow();
  }

  static final class FakeLink implements RelayLink {
    final Deque<RelayedQueries> sent = new ArrayDeque<>();
    final Deque<RelayedQueries> scouts = new ArrayDeque<>();
    private final Listener events;
    boolean ready = true;

    /// The last edit that the peer has; none: it does not tell.
    OptionalLong edit = OptionalLong.empty();

    /// One that came while it answered.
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

    /// Greets, and answers the first scout.
    void join() {
      reportDraining(false);
      answerScout();
    }

    void answerScout() {
      deliver(RelayedAnswers.newBuilder().setNumber(scouts.remove().getNumber()));
    }

    /// Says unasked whether it drains.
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

    /// Answers the oldest message with queries, all of them alike.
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

  /// An answer is the query and a byte more.
  static RelayedAnswer answerOf(Outcome outcome, RelayedQuery query) {
    var answer = RelayedAnswer.newBuilder().setOutcome(outcome);
    return outcome == Outcome.ANSWERED
        ? answer.setMessage(query.getMessage().concat(ByteString.copyFrom(new byte[1]))).build()
        : answer.build();
  }
}
