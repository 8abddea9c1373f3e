package io.swarmdns.bench.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.availability.UpdateChain.Findings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class UpdateChainTest {
  /// Returns a chain of two acknowledged updates, and a third that has failed.
  private static UpdateChain chain() {
    var chain = new UpdateChain();
    chain.acknowledge(chain.next());
    chain.acknowledge(chain.next());
    var _ = chain.next();
    return chain;
  }

  @Test
  void onlyAcknowledgedUpdatesAreUndone() {
    var chain = new UpdateChain();
    var first = chain.next();
    assertEquals(List.of(), chain.next().obsolete());
    chain.acknowledge(first);
    assertEquals(List.of(1), chain.next().obsolete());
    assertEquals(List.of(), chain.next().obsolete());
  }

  @Test
  void aFailedUpdateMayOrMayNotBeApplied() {
    assertTrue(chain().check(Set.of("p1", "p2", "t2"), 2).isCorrect());
    var applied = chain().check(Set.of("p1", "p2", "p3", "t3"), 3);
    assertEquals(new Findings(0, 0, 0, 1), applied);
    assertTrue(applied.isCorrect());
  }

  @Test
  void aLostUpdateLacksItsPermanentName() {
    assertWrong(new Findings(1, 0, 0, 0), chain().check(Set.of("p2", "t2"), 1));
  }

  @Test
  void aLateUpdateRestoresItsTemporaryName() {
    assertWrong(new Findings(0, 1, 0, 0), chain().check(Set.of("p1", "t1", "p2", "t2"), 2));
  }

  @Test
  void aRepeatedUpdateRaisesTheSerial() {
    assertWrong(new Findings(0, 0, 1, 0), chain().check(Set.of("p1", "p2", "t2"), 3));
  }

  private static void assertWrong(Findings expected, Findings actual) {
    assertEquals(expected, actual);
    assertFalse(actual.isCorrect());
  }
}
