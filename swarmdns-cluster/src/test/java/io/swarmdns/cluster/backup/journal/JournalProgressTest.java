package io.swarmdns.cluster.backup.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.backup.journal.JournalProgress.Requirement;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JournalProgressTest {
  private static final Requirement TWO_REGIONS = new Requirement(2, 2);

  private static JournalProgress at(String node, String region, long index) {
    return new JournalProgress(node, region, index, false);
  }

  @Test
  void entriesInTwoRegionsAreDurable() {
    var copies = List.of(at("n1", "east", 30), at("n2", "east", 20), at("n3", "west", 10));
    assertEquals(OptionalLong.of(10), JournalProgress.durableIndex(copies, TWO_REGIONS));
    assertEquals(OptionalLong.of(20), JournalProgress.durableIndex(copies, new Requirement(2, 1)));
    assertEquals(
        OptionalLong.empty(), JournalProgress.durableIndex(copies.subList(0, 2), TWO_REGIONS));
  }

  @Test
  void aCopyThatLagsForAMomentIsWaitedFor() {
    var copies = List.of(at("n1", "east", 30), at("n2", "west", 30), at("n3", "west", 20));
    assertEquals(OptionalLong.of(30), JournalProgress.durableIndex(copies, TWO_REGIONS));
    assertEquals(OptionalLong.of(20), JournalProgress.settledIndex(copies, TWO_REGIONS));
  }

  @Test
  void aFailingCopyIsNotWaitedFor() {
    var copies =
        List.of(
            at("n1", "east", 30),
            at("n2", "west", 30),
            new JournalProgress("n3", "south", 5, true));
    assertEquals(OptionalLong.of(30), JournalProgress.settledIndex(copies, TWO_REGIONS));
  }
}
