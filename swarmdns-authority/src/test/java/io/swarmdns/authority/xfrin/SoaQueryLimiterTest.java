package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.xfrin.SoaQueryLimiter.QueueKey;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SoaQueryLimiterTest {
  private final Set<ServerAddress> fast = new HashSet<>();
  private final SoaQueryLimiter limiter = new SoaQueryLimiter(fast::contains);

  private static ServerAddress server(int number) {
    return ServerAddress.parse("192.0.2." + number);
  }

  private void add(int from, int to, QueueKey line) {
    for (int i = from; i < to; i++) {
      limiter.add(zone(i), line);
    }
  }

  private static ZoneId zone(int number) {
    return ZoneId.ofOrigin("z" + number + ".example");
  }

  private int startAll() {
    int count = 0;
    while (limiter.next().isPresent()) {
      count++;
    }
    return count;
  }

  @Test
  void anUnknownServerGetsOneQueryAtATime() {
    add(0, 100, new QueueKey(server(1), true));
    assertEquals(1, startAll());
    fast.add(server(1));
    assertEquals(7, startAll());
    limiter.end(zone(0));
    assertEquals(1, startAll());
  }

  @Test
  void aReceivedZoneReleasesItsServerSlot() {
    fast.add(server(1));
    add(0, 100, new QueueKey(server(1), false));
    assertEquals(8, startAll());
    limiter.releaseServer(zone(0));
    assertEquals(1, startAll());
    assertTrue(limiter.isInFlight(zone(0)));
    limiter.end(zone(0));
    assertFalse(limiter.isInFlight(zone(0)));
    assertEquals(0, startAll());
  }

  @Test
  void aZoneMovesToTheQueueOfItsNewPrimary() {
    add(0, 2, new QueueKey(server(1), true));
    assertEquals(1, startAll());
    add(1, 2, new QueueKey(server(2), true));
    assertEquals(1, startAll());
    limiter.end(zone(0));
    assertEquals(0, startAll());
  }

  @Test
  void unconfirmedZonesLeaveCapacityForOthers() {
    for (int i = 1; i <= 200; i++) {
      limiter.add(zone(i), new QueueKey(server(i), true));
    }
    int doubtful = startAll();
    assertTrue(doubtful < SoaQueryLimiter.CONCURRENT_MAX);
    limiter.add(zone(201), new QueueKey(server(201), false));
    assertEquals(1, startAll());
    assertTrue(limiter.isInFlight(zone(201)));
  }

  @Test
  void anUnreachablePrimaryIsHeldDownForAMinute() {
    var now = new AtomicLong();
    InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    var silent = new PrimaryReachability(clock);
    silent.unreachable(server(1), "does not answer");
    assertEquals("does not answer", silent.holdDownReason(server(1)).orElseThrow());
    assertTrue(silent.isFast(server(1)));
    now.addAndGet(60_000);
    assertTrue(silent.holdDownReason(server(1)).isEmpty());
    assertFalse(silent.isFast(server(1)));
    silent.unreachable(server(1), "does not answer");
    silent.clearHoldDown(server(1));
    assertTrue(silent.holdDownReason(server(1)).isEmpty());
    silent.markReachable(server(1));
    assertEquals(Set.of(server(1)), silent.takeRecovered());
    assertEquals(Set.of(), silent.takeRecovered());
  }
}
