package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Simulates one year of a signed zone for each of several seeds. Checks that the zone validates
/// for any resolver cache contents, that signatures do not expire, that all rollovers finish, and
/// that steps happen as announced. `scripts/soak rollovers` runs more seeds.
@Timeout(value = 2, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RolloverSimulationTest {
  private static final long FIRST = Long.getLong("year.from", 1);
  private static final long LAST = Long.getLong("year.to", 2);

  @Test
  void noSeedViolatesAnInvariant() throws InterruptedException {
    var run = new YearRun();
    run.all(FIRST, LAST);
    System.out.println(run);
    assertEquals(
        List.of(), run.failures(), "print a trace with: scripts/soak rollovers --tell SEED");
  }

  @Test
  @Tag("long")
  void theSameSeedGivesTheSameTrace() throws InterruptedException {
    assertEquals(trace(1), trace(1));
  }

  private static List<String> trace(long seed) throws InterruptedException {
    var lines = new ArrayList<String>();
    RolloverSimulation.run(seed, lines::add);
    return lines;
  }

  /// Prints the trace of one seed, for debugging.
  @Test
  @EnabledIfSystemProperty(named = "year.seed", matches = "-?[0-9]+")
  void traceOneSeed() throws InterruptedException {
    System.out.println(RolloverSimulation.run(Long.getLong("year.seed", 1), System.out::println));
  }
}
