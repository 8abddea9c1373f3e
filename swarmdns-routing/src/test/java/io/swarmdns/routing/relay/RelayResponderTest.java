package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.RelayedAnswer;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.routing.pheromone.LoopUtilization;
import io.swarmdns.routing.relay.RelayedQueryHandler.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the answering side of the relay. The simulated clock advances by the processing time of
/// each query.
class RelayResponderTest {
  private static final long MS = 1_000_000;
  private static final double SHARE = 0.25;
  private static final int QUERIES = 32;

  private final RelayServiceCounters counters = new RelayServiceCounters();
  private long now = 5_000 * MS;
  private long workNanos = 5_000;
  private final FakeCopies local = new FakeCopies();
  private Outcome outcome = new Outcome.NoResponse();
  private final RelayResponder responder =
      new RelayResponder(
          this::answer,
          local,
          new RelayLoadLimiter(SHARE, new LoopUtilization(() -> new long[0]), now),
          counters,
          () -> now);

  private List<Outcome> answer(List<ClientQuery> queries) {
    now += workNanos * queries.size();
    local.applied.computeIfPresent(7, (_, edit) -> edit + 1);
    return queries.stream().map(_ -> outcome).toList();
  }

  private static RelayedQuery.Builder query(int bytes) {
    return RelayedQuery.newBuilder().setMessage(ByteString.copyFrom(new byte[bytes]));
  }

  private static RelayedQueries message(int queries) {
    var message = RelayedQueries.newBuilder().setNumber(9);
    for (int i = 0; i < queries; i++) {
      message.addQueries(query(40));
    }
    return message.build();
  }

  private RelayedAnswer.Outcome send(int queries) {
    var answers = responder.answer(message(queries));
    assertEquals(9, answers.getNumber());
    assertEquals(queries, answers.getAnswersCount());
    return answers.getAnswers(0).getOutcome();
  }

  @Test
  void eachOutcomeHasAWireValue() {
    outcome = new Outcome.Answer(new byte[] {1, 2, 3}, RateAccount.getDefaultInstance());
    var answer = responder.answer(message(1)).getAnswers(0);
    assertEquals(RelayedAnswer.Outcome.ANSWERED, answer.getOutcome());
    assertEquals(ByteString.copyFrom(new byte[] {1, 2, 3}), answer.getMessage());
    outcome = new Outcome.NoResponse();
    assertEquals(RelayedAnswer.Outcome.NONE_DUE, send(1));
    outcome = new Outcome.NotHere();
    assertEquals(RelayedAnswer.Outcome.NOT_HERE, send(1));
    outcome = new Outcome.Overloaded();
    assertEquals(RelayedAnswer.Outcome.OVERLOADED, send(1));
  }

  @Test
  void anAnswerIncludesAtLeastTheReportedEdit() {
    local.applied.put(7, 41L);
    var answers = responder.answer(message(1));
    assertEquals(Map.of(7, 41L), answers.getEditsMap());
    assertEquals(Map.of(7, 42L), answers.getNewerEditsMap());
  }

  @Test
  void theReplyToAScoutReportsTheStateOfTheLocalCopies() {
    local.applied.put(7, 41L);
    local.current = false;
    var reply = responder.answer(message(0));
    assertEquals(Map.of(7, 41L), reply.getEditsMap());
    assertTrue(reply.getBehind());
  }

  @Test
  void anEditThatIsStillBeingAppliedIsReportedAsPossiblyIncluded() {
    local.applied.put(7, 41L);
    local.applying.put(7, 43L);
    assertEquals(Map.of(7, 43L), responder.answer(message(1)).getNewerEditsMap());
  }

  @Test
  void aNodeThatIsBehindAnswersOnlyPeersThatUnderstandTheFlag() {
    var fromThisVersion = message(1).toBuilder().setUnderstandsBehind(true).build();
    assertFalse(responder.answer(fromThisVersion).getBehind());
    local.current = false;
    var answers = responder.answer(fromThisVersion);
    assertTrue(answers.getBehind());
    assertEquals(RelayedAnswer.Outcome.NONE_DUE, answers.getAnswers(0).getOutcome());
    assertEquals(RelayedAnswer.Outcome.NOT_HERE, send(1));
  }

  @Test
  void relayedQueriesAreLimitedToTheirCpuShare() {
    long start = now;
    long worked = 0;
    while (now < start + 2_000 * MS) {
      long before = now;
      send(QUERIES);
      worked += now - before;
      now += 20_000;
    }
    double share = (double) worked / (now - start);
    // The rest of the CPU share is reserved for gRPC and TLS.
    assertTrue(share < SHARE && share > SHARE * 0.7, () -> "CPU share: " + share);
    assertTrue(counters.overloaded().sum() > 0);
  }

  @Test
  void aFloodFromUnprovenAddressesLeavesTimeForCookiesAndTcp() {
    var mixed =
        message(1).toBuilder()
            .addQueries(query(40).setHasValidCookie(true))
            .addQueries(query(40))
            .addQueries(query(40).setWay(RelayedQuery.Way.TCP))
            .build();
    var answered = RelayedAnswer.Outcome.NONE_DUE;
    var rejected = RelayedAnswer.Outcome.OVERLOADED;
    for (int i = 0; i < 100; i++) {
      now += MS;
      while (send(QUERIES) == answered) {
        now += 20_000;
      }
      assertEquals(
          List.of(rejected, answered, rejected, answered),
          responder.answer(mixed).getAnswersList().stream()
              .map(RelayedAnswer::getOutcome)
              .toList());
    }
  }

  @Test
  void provenQueriesAreLimitedToTheCpuShareToo() {
    var overTcp = message(0).toBuilder().addQueries(query(40).setWay(RelayedQuery.Way.TCP)).build();
    workNanos = 100_000;
    long start = now;
    long worked = 0;
    while (now < start + 4_000 * MS) {
      long before = now;
      responder.answer(overTcp);
      worked += now - before;
      now += 20_000;
    }
    assertTrue(worked < SHARE * (now - start));
  }

  @Test
  void rejectionsAreBoundedByDelayingReads() {
    long start = now;
    long declined = 0;
    while (now < start + 2_000 * MS) {
      now += responder.readDelayNanos();
      declined += send(QUERIES) == RelayedAnswer.Outcome.OVERLOADED ? 1 : 0;
    }
    long each = 26_000; // nanoseconds per rejection, from the limiter's constants
    assertTrue(declined * each < (now - start) * (SHARE + 0.01), declined + " messages rejected");
  }

  @Test
  void aQueueIsReportedBeforeQueriesAreRejected() {
    int idle = responder.answer(message(1)).getLoad().getQueue();
    while (send(QUERIES) != RelayedAnswer.Outcome.OVERLOADED) {
      int queue = responder.loadReport().getLoad().getQueue();
      assertTrue(queue > idle);
      idle = queue;
    }
    assertTrue(idle > 1_000);
    now += 1_000 * MS;
    assertEquals(0, responder.loadReport().getLoad().getQueue());
  }

  @Test
  void waitingForAProcessorIsNotWork() {
    workNanos = 50 * MS;
    send(1);
    workNanos = 5_000;
    assertEquals(RelayedAnswer.Outcome.NONE_DUE, send(1));
    assertTrue(responder.loadReport().getLoad().getServiceNanos() <= 100_000);
  }

  @Test
  void aFaultFailsTheQueriesOfOneMessage() {
    var faulty =
        new RelayResponder(
            queries -> {
              if (queries.size() == 2) {
                throw new IllegalStateException("thrown by the test");
              }
              return List.of();
            },
            local,
            new RelayLoadLimiter(SHARE, new LoopUtilization(() -> new long[0]), now),
            counters,
            () -> now);
    for (int queries : List.of(2, 3)) {
      var answers = faulty.answer(message(queries));
      assertEquals(queries, answers.getAnswersCount());
      assertEquals(RelayedAnswer.Outcome.FAILED, answers.getAnswers(0).getOutcome());
    }
    assertEquals(5, counters.failed().sum());
  }

  private static Optional<String> broken(RelayedQuery.Builder query) {
    return RelayMessages.violation(RelayedQueries.newBuilder().addQueries(query).build());
  }

  @Test
  void invalidMessagesAreDetected() {
    assertEquals(Optional.empty(), RelayMessages.violation(message(QUERIES)));
    assertTrue(RelayMessages.violation(message(QUERIES + 1)).isPresent());
    assertTrue(broken(query(1)).isPresent());
    assertEquals(Optional.empty(), broken(query(65_535)));
    assertTrue(broken(query(65_536)).isPresent());
    assertEquals(Optional.empty(), broken(query(40).setClientPort(65_535)));
    assertTrue(broken(query(40).setClientPort(65_536)).isPresent());
    assertTrue(broken(query(40).setClientPort(-1)).isPresent());
    assertTrue(broken(query(40).setWayValue(3)).isPresent());
    assertTrue(broken(query(40).setWayValue(-1)).isPresent());
  }

  @Test
  void aQueryArrivesAsItWasSent() {
    var query =
        new ClientQuery(
            new byte[] {1, 2, 3},
            -2,
            3,
            65_535,
            ClientQuery.Transport.TLS,
            true,
            "fra",
            -4,
            5,
            Optional.of("office"),
            Optional.empty());
    var arrived = RelayMessages.queries(List.of(RelayMessages.of(query))).getFirst();
    assertEquals("fra", arrived.region());
    assertEquals(Optional.of("office"), arrived.view());
    assertEquals(List.of(-4L, 5L), List.of(arrived.localHigh(), arrived.localLow()));
    assertEquals(ByteString.copyFrom(query.message()), ByteString.copyFrom(arrived.message()));
    assertEquals(
        List.of(
            query.clientHigh(), query.clientLow(), (long) query.clientPort(), query.transport()),
        List.of(
            arrived.clientHigh(),
            arrived.clientLow(),
            (long) arrived.clientPort(),
            arrived.transport()));
  }
}
