package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.backup.JournalReach.Wanted;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JournalReachTest {
  private static final Wanted TWO_REGIONS = new Wanted(2, 2);

  private static JournalReach at(String node, String region, long index) {
    return new JournalReach(node, region, index, false);
  }

  @Test
  void whatIsInTwoRegionsIsDurable() {
    var copies = List.of(at("n1", "east", 30), at("n2", "east", 20), at("n3", "west", 10));
    assertEquals(OptionalLong.of(10), JournalReach.durable(copies, TWO_REGIONS));
    assertEquals(OptionalLong.of(20), JournalReach.durable(copies, new Wanted(2, 1)));
    assertEquals(OptionalLong.empty(), JournalReach.durable(copies.subList(0, 2), TWO_REGIONS));
  }

  @Test
  void aCopyThatLagsForAMomentIsWaitedFor() {
    var copies = List.of(at("n1", "east", 30), at("n2", "west", 30), at("n3", "west", 20));
    assertEquals(OptionalLong.of(30), JournalReach.durable(copies, TWO_REGIONS));
    assertEquals(OptionalLong.of(20), JournalReach.settled(copies, TWO_REGIONS));
  }

  @Test
  void aCopyThatFailsIsNot() {
    var copies =
        List.of(
            at("n1", "east", 30), at("n2", "west", 30), new JournalReach("n3", "south", 5, true));
    assertEquals(OptionalLong.of(30), JournalReach.settled(copies, TWO_REGIONS));
  }
}
