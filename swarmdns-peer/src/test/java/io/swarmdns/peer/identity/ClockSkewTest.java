package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClockSkewTest {
  private static final Duration RIGHT = Duration.ofSeconds(-3);
  private static final Duration AHEAD = Duration.ofDays(27);

  @Test
  void agreeingClocksCauseNoWarning() {
    for (var clocks :
        new ClockSkew[] {
          new ClockSkew(Map.of()),
          new ClockSkew(Map.of("n1", Duration.ZERO)),
          new ClockSkew(Map.of("n1", Duration.ZERO, "n2", RIGHT, "n3", Duration.ofSeconds(40)))
        }) {
      assertEquals(Optional.empty(), clocks.warning());
      assertTrue(clocks.mayIssue("n1"));
    }
  }

  @Test
  void aClockThatDiffersFromTheMajorityIsSkewed() {
    var clocks = new ClockSkew(Map.of("n1", RIGHT, "n2", AHEAD, "n3", Duration.ZERO));
    assertEquals(Map.of("n2", AHEAD).keySet(), clocks.skewedNodes().keySet());
    assertEquals(
        Optional.of(
            "the clock of n2 is 27 days ahead of most other nodes,"
                + " so the nodes may reject each other's certificates"),
        clocks.warning());
    assertFalse(clocks.mayIssue("n2"));
    assertTrue(clocks.mayIssue("n1"));
    var behind = new ClockSkew(Map.of("n1", RIGHT, "n2", AHEAD.negated(), "n3", RIGHT));
    assertTrue(behind.warning().orElseThrow().contains("n2 is 27 days behind"));
    assertFalse(behind.mayIssue("n2"));
  }

  @Test
  void withoutAMajorityTheEarlierClockMayIssue() {
    var clocks = new ClockSkew(Map.of("n1", RIGHT, "n2", AHEAD));
    assertEquals(Map.of(), clocks.skewedNodes());
    assertEquals(
        Optional.of(
            "the clocks of n1 and n2 differ by 27 days,"
                + " so the nodes may reject each other's certificates"),
        clocks.warning());
    assertTrue(clocks.mayIssue("n1"));
    assertFalse(clocks.mayIssue("n2"));
  }
}
