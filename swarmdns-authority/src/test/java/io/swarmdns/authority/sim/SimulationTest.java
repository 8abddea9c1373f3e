package io.swarmdns.authority.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Swarms from many seeds: whatever breaks, what was acknowledged survives, all nodes come to the
/// same, and edits are possible again. `scripts/dev sim SEED` tells what happens with a seed.
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SimulationTest {
  /// The command line may ask for others: `-Dsim.from=1 -Dsim.to=100000`.
  private static final long FIRST = Long.getLong("sim.from", 1);

  private static final long LAST = Long.getLong("sim.to", 100);
  private static final long LAST_WITH_EDITOR_FAULTS = Long.getLong("sim.editor.to", 9);
  private static final int REPORTED_FAILURES_MAX = 20;

  @Test
  void noSeedViolatesAnInvariant() {
    var failures = new ArrayList<String>();
    for (long seed = FIRST; seed <= LAST; seed++) {
      try {
        ClusterSimulation.run(seed);
      } catch (AssertionError | RuntimeException e) {
        failures.add("seed " + seed + ": " + e);
        if (failures.size() == REPORTED_FAILURES_MAX) {
          break;
        }
      }
    }
    assertEquals("", String.join("\n", failures), "scripts/dev sim SEED tells what happens");
  }

  /// Seeds that found a fault when the simulation was made: a replaced zone whose serial did not
  /// rise; an edit that is too large for the log, tried for ever; a witness's vote that a primary
  /// got; a leader that was removed and stayed; a refusal by a deposed leader of what its successor
  /// had made; a removal that left the decision to a dead voter; a draining node's lost log that
  /// kept its vote; a new leader that told secondaries of what not all nodes had, and of an older
  /// serial after a newer one. A change of the simulation changes what a seed does, so that they
  /// prove less with time.
  @ParameterizedTest
  @ValueSource(longs = {5, 8, 37, 59, 360, 287, 919, 574, 142})
  void regressionSeedsPass(long seed) {
    ClusterSimulation.run(seed);
  }

  /// The usual checks also find proposals, zone memory and waiting clients that are left behind.
  @Test
  void editorExceptionsViolateNoInvariant() {
    var fired = EnumSet.noneOf(EditorFaults.Stage.class);
    for (long seed = 2; seed <= LAST_WITH_EDITOR_FAULTS; seed++) {
      long current = seed;
      var faults = EditorFaults.of(seed);
      assertDoesNotThrow(() -> ClusterSimulation.run(current, null, faults), "seed " + seed);
      fired.addAll(faults.fired());
    }
    assertEquals(EnumSet.allOf(EditorFaults.Stage.class), fired);
  }

  /// For people: prints the trace of the seed that the command line asks for.
  @Test
  @EnabledIfSystemProperty(named = "sim.seed", matches = "-?[0-9]+")
  void traceOneSeed() {
    var lines = new ArrayList<String>();
    try {
      lines.add(ClusterSimulation.run(Long.getLong("sim.seed", 1), lines::add).toString());
    } finally {
      lines.forEach(System.out::println);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theSameSeedIsTheSameRun(long seed) {
    assertEquals(ClusterSimulation.run(seed), ClusterSimulation.run(seed));
    assertNotEquals(
        ClusterSimulation.run(seed).traceHash(), ClusterSimulation.run(seed + 1).traceHash());
  }
}
