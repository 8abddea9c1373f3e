package io.swarmdns.authority.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the cluster simulation for many seeds. Despite all injected faults, acknowledged edits must
/// survive, all nodes must converge on the same state, and edits must succeed again. `scripts/dev
/// sim SEED` prints the trace of one seed.
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SimulationTest {
  /// The range of seeds. Override it with, for example, `-Dsim.from=1 -Dsim.to=100000`.
  private static final long FIRST = Long.getLong("sim.from", 1);

  private static final long LAST = Long.getLong("sim.to", 15);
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
    assertEquals("", String.join("\n", failures), "print a trace with: scripts/dev sim SEED");
  }

  /// Seeds that once exposed these bugs:
  /// - A zone was replaced without an increase of its serial.
  /// - An edit that was too large for the log was retried forever.
  /// - A primary node was given a witness's vote.
  /// - A removed leader remained the leader.
  /// - A deposed leader rejected an edit that its successor had committed.
  /// - A removal made the majority depend on a dead voter.
  /// - A draining node kept its vote after it lost its log.
  /// - A new leader sent NOTIFY for a serial that not all nodes had, and for an older serial after
  ///   a newer one.
  /// - The simulation rejected the replacement of one of two voters if the target was one voter.
  /// - The simulation expected a thread to exit before its pending edit had failed.
  /// - The history model omitted the summaries from the size of a history.
  /// - The simulation destroyed a voter's disk although the target was one voter.
  ///
  /// Changes to the simulation alter the run that a seed produces, so these seeds may no longer
  /// reproduce the original situations.
  @ParameterizedTest
  @ValueSource(longs = {5, 8, 37, 59, 360, 287, 919, 574, 142, 152, 2828, 3301, 9732})
  void regressionSeedsPass(long seed) {
    ClusterSimulation.run(seed);
  }

  /// The standard checks also detect leaked proposals, leaked zone memory and clients that never
  /// get an outcome.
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

  /// Prints the trace of the seed in the system property `sim.seed`, for debugging.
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
  @ValueSource(longs = {2, 3})
  @Tag("long")
  void moreSeedsAreRepeatable(long seed) {
    assertRepeatable(seed);
  }

  @Test
  void theSameSeedIsTheSameRun() {
    assertRepeatable(1);
  }

  private static void assertRepeatable(long seed) {
    var run = ClusterSimulation.run(seed);
    assertEquals(run, ClusterSimulation.run(seed));
    assertNotEquals(run.traceHash(), ClusterSimulation.run(seed + 1).traceHash());
  }
}
