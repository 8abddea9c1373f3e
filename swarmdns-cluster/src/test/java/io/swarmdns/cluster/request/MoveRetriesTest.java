package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveRetriesTest {
  private static final ClientMessage UPDATE =
      new ClientMessage(
          new byte[12], new ClientAddress(Transport.UDP, 0, 1, 4000, "", 0, 0, Optional.empty()));

  /// Returns whether each attempt could be repeated, for a move that lasts for some attempts.
  private static List<Boolean> attempts(MoveRetries retries, int duringMove)
      throws InterruptedException {
    var repeatable = new ArrayList<Boolean>();
    var outcome =
        retries.run(
            UPDATE,
            message -> {
              assertEquals(UPDATE.nonce(), message.nonce());
              repeatable.add(message.repeatsIfMoving());
              return message.repeatsIfMoving() && repeatable.size() <= duringMove
                  ? Outcome.MOVING
                  : Outcome.ANSWERED;
            });
    assertEquals(Outcome.ANSWERED, outcome);
    return repeatable;
  }

  @Test
  void anUpdateIsRepeatedUntilTheMoveHasEnded() throws InterruptedException {
    var retries = new MoveRetries(1, Poll.TIMEOUT);
    assertEquals(List.of(true, true, true), attempts(retries, 2));
    assertEquals(List.of(true, true, true), attempts(retries, 2), "the first update has left");
  }

  @Test
  void theAttemptAfterTheTimeoutIsTheLast() throws InterruptedException {
    assertEquals(List.of(true, false), attempts(new MoveRetries(1, Duration.ZERO), 9));
  }

  @Test
  void anUpdateBeyondTheLimitDoesNotWait() throws InterruptedException {
    assertEquals(List.of(true, false), attempts(new MoveRetries(0, Poll.TIMEOUT), 9));
  }
}
