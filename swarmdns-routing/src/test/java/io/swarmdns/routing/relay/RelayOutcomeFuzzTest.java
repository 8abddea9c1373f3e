package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.RelayedAnswer.Outcome;
import io.swarmdns.routing.relay.FakeLinks.FakeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Verifies that every relayed query gets exactly one outcome while peers randomly disconnect,
/// drain, block, join, leave, reject queries, and answer late or never.
@Tag("slow")
class RelayOutcomeFuzzTest {
  private static final int STEPS = 20_000;
  private static final List<String> PEERS = List.of("a", "b", "c");
  private static final List<Outcome> OTHER_OUTCOMES =
      List.of(Outcome.NONE_DUE, Outcome.NOT_HERE, Outcome.OVERLOADED, Outcome.FAILED);

  /// A relayed query and its recorded outcomes.
  ///
  /// @param deadlineNanos the time by which the query must have an outcome
  private record SentQuery(RecordingReply outcomes, long deadlineNanos) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void everyQueryHasOneOutcomeBeforeItsDeadline(long seed) {
    var random = new SplittableRandom(seed);
    var side = new DispatcherFixture(seed, STEPS);
    side.peers(PEERS);
    var all = new ArrayList<SentQuery>();
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(3) == 0) {
        side.advance(random.nextInt(3) * 10L);
      }
      if (random.nextInt(2_000) == 0) {
        side.peers(PEERS.stream().filter(_ -> random.nextInt(4) != 0).toList());
      }
      misbehave(side.links.to(PEERS.get(random.nextInt(PEERS.size()))), random);
      all.add(new SentQuery(side.enqueue(step), side.now() + 3_010 * DispatcherFixture.MS));
      var any = all.get(random.nextInt(all.size()));
      int outcomes = any.outcomes().all().size();
      assertTrue(outcomes == 1 || outcomes == 0 && side.now() < any.deadlineNanos());
    }
    side.peers(List.of());
    all.forEach(asked -> assertEquals(1, asked.outcomes().all().size()));
    assertEquals(0, side.pendingBytes.get());
    var counters = side.counters;
    assertEquals(all.size(), counters.answered().sum() + counters.failed().sum());
    assertTrue(counters.answered().sum() > all.size() / 10, counters::toString);
  }

  private static void misbehave(FakeLink link, SplittableRandom random) {
    switch (random.nextInt(1_000)) {
      case 0 -> link.disconnect();
      case 1 -> link.ready = !link.ready;
      case 2, 3, 4 -> link.reportDraining(random.nextInt(4) == 0);
      case 5, 6, 7, 8, 9 -> {
        if (!link.scouts.isEmpty()) {
          link.answerScout();
        }
      }
      default -> {
        if (!link.sent.isEmpty()) {
          answer(link, random);
        }
      }
    }
  }

  private static void answer(FakeLink link, SplittableRandom random) {
    switch (random.nextInt(20)) {
      case 0 -> link.sent.remove(); // the batch is never answered
      case 1, 2 -> link.answer(OTHER_OUTCOMES.get(random.nextInt(OTHER_OUTCOMES.size())));
      default -> link.answer(Outcome.ANSWERED);
    }
  }
}
