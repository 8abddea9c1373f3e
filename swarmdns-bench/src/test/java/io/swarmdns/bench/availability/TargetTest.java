package io.swarmdns.bench.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.availability.Target.Group;
import io.swarmdns.bench.availability.Target.Role;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TargetTest {
  private static final Group FIRST = new Group(1, List.of("n1", "n2", "n3"), "n2");
  private static final Group SECOND = new Group(2, List.of("n2", "n3", "n4"), "n2");
  private static final Group THIRD = new Group(3, List.of("n1", "n3", "n4"), "n4");

  private final Random random = new Random(1);

  @Test
  void theVictimHasTheRoleInBothGroupsAndTheEntryHoldsOne() {
    for (int i = 0; i < 100; i++) {
      Role role = i % 2 == 0 ? Role.LEADER : Role.FOLLOWER;
      var target = Target.choose(List.of(FIRST, SECOND, THIRD), role, random);
      assertTrue(target.held().holders().containsAll(List.of(target.entry(), target.victim())));
      assertTrue(target.forwarded().holders().contains(target.victim()));
      assertFalse(target.forwarded().holders().contains(target.entry()));
      assertEquals(role, target.held().roleOf(target.victim()));
      assertEquals(role, target.forwarded().roleOf(target.victim()));
    }
  }

  @Test
  void aLeaderOfOneGroupSufficesIfNoNodeLeadsTwo() {
    assertEquals("n4", Target.choose(List.of(SECOND, THIRD), Role.LEADER, random).victim());
  }

  @Test
  void everyCombinationOfKindAndRoleIsEquallyFrequent() {
    var faults = PlannedFault.schedule(200, random);
    for (PlannedFault fault : faults) {
      assertEquals(50, Collections.frequency(faults, fault));
    }
  }
}
