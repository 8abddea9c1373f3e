package io.swarmdns.authority.xfrin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.xfrin.AskingTurns.Line;
import io.swarmdns.zone.name.DomainName;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AskingTurnsTest {
  private final Set<ServerAddress> quick = new HashSet<>();
  private final AskingTurns turns = new AskingTurns(quick::contains);

  private static ServerAddress server(int number) {
    return ServerAddress.parse("192.0.2." + number);
  }

  private void add(int from, int to, Line line) {
    for (int i = from; i < to; i++) {
      turns.add(zone(i), line);
    }
  }

  private static DomainName zone(int number) {
    return DomainName.parse("z" + number + ".example");
  }

  private int begun() {
    int count = 0;
    while (turns.next().isPresent()) {
      count++;
    }
    return count;
  }

  @Test
  void aServerIsTriedWithOneZone() {
    add(0, 100, new Line(server(1), true));
    assertEquals(1, begun());
    quick.add(server(1));
    assertEquals(7, begun());
    turns.end(zone(0));
    assertEquals(1, begun());
  }

  @Test
  void whatHasComeTakesNoPlaceOfItsServer() {
    quick.add(server(1));
    add(0, 100, new Line(server(1), false));
    assertEquals(8, begun());
    turns.leaveServer(zone(0));
    assertEquals(1, begun());
    assertTrue(turns.isUnderWay(zone(0)));
    turns.end(zone(0));
    assertFalse(turns.isUnderWay(zone(0)));
    assertEquals(0, begun());
  }

  @Test
  void aZoneWithOtherPrimariesWaitsForThese() {
    add(0, 2, new Line(server(1), true));
    assertEquals(1, begun());
    add(1, 2, new Line(server(2), true));
    assertEquals(1, begun());
    turns.end(zone(0));
    assertEquals(0, begun());
  }

  @Test
  void doubtfulZonesLeaveRoomForOthers() {
    for (int i = 1; i <= 200; i++) {
      turns.add(zone(i), new Line(server(i), true));
    }
    int doubtful = begun();
    assertTrue(doubtful < AskingTurns.TOGETHER_MAX);
    turns.add(zone(201), new Line(server(201), false));
    assertEquals(1, begun());
    assertTrue(turns.isUnderWay(zone(201)));
  }

  @Test
  void aSilentPrimaryIsLeftAloneForAMinute() {
    var now = new AtomicLong();
    InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    var silent = new SilentPrimaries(clock);
    silent.silent(server(1), "does not answer");
    assertEquals("does not answer", silent.silence(server(1)).orElseThrow());
    assertTrue(silent.isQuick(server(1)));
    now.addAndGet(60_000);
    assertTrue(silent.silence(server(1)).isEmpty());
    assertFalse(silent.isQuick(server(1)));
    silent.silent(server(1), "does not answer");
    silent.doubt(server(1));
    assertTrue(silent.silence(server(1)).isEmpty());
    silent.heard(server(1));
    assertEquals(Set.of(server(1)), silent.takeReturned());
    assertEquals(Set.of(), silent.takeReturned());
  }
}
