package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.time.Poll;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerPollerTest {
  @Test
  void callsRunInParallelButFewOpenConnectionsAtOnce() {
    var poller = new PeerPoller(_ -> Optional.empty());
    var peers = IntStream.range(0, 20).boxed().toList();
    var started = new AtomicInteger();
    var connecting = new AtomicInteger();
    var peak = new AtomicInteger();
    var replies =
        PeerPoller.callAll(
            peers,
            peer -> {
              started.incrementAndGet();
              return poller.connect(() -> {
                peak.accumulateAndGet(connecting.incrementAndGet(), Math::max);
                Poll.until(
                    "all calls have started",
                    () ->
                        started.get() == peers.size()
                            && peak.get() >= PeerPoller.NEW_CONNECTIONS_MAX);
                connecting.decrementAndGet();
                return Optional.of(peer);
              });
            });
    assertEquals(peers, replies);
    assertEquals(PeerPoller.NEW_CONNECTIONS_MAX, peak.get());
  }
}
