package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Years of a signed zone from many seeds: whatever resolvers have cached fits together, signatures
/// last, keys come to rest, and what people are told comes true. `scripts/soak rollovers` runs
/// more.
@Timeout(value = 2, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RolloverSimulationTest {
  private static final long FIRST = Long.getLong("year.from", 1);
  private static final long LAST = Long.getLong("year.to", 3);

  @Test
  void noSeedViolatesAnInvariant() throws InterruptedException {
    var run = new YearRun();
    run.all(FIRST, LAST);
    System.out.println(run);
    assertEquals(List.of(), run.failures(), "scripts/soak rollovers --tell SEED says what happens");
  }

  /// With this seed nobody leads for days after somebody has asked for signatures.
  @Test
  void theFirstDsWaitsFromWhenTheZoneIsSigned() throws InterruptedException {
    var run = new YearRun();
    run.all(902, 902);
    assertEquals(List.of(), run.failures());
  }

  @Test
  void theSameSeedGivesTheSameTrace() throws InterruptedException {
    assertEquals(trace(1), trace(1));
  }

  private static List<String> trace(long seed) throws InterruptedException {
    var lines = new ArrayList<String>();
    RolloverSimulation.run(seed, lines::add);
    return lines;
  }

  /// For people.
  @Test
  @EnabledIfSystemProperty(named = "year.seed", matches = "-?[0-9]+")
  void traceOneSeed() throws InterruptedException {
    System.out.println(RolloverSimulation.run(Long.getLong("year.seed", 1), System.out::println));
  }
}
