package io.swarmdns.bench.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.routing.RouterKind.Baselines;
import io.swarmdns.bench.routing.Scenario.Disturbance;
import io.swarmdns.bench.routing.Scenario.Service;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that each baseline load balancer reproduces its theoretical or published results in the
/// simulator.
@Tag("slow")
class BaselineBalancersTest {
  private static final long SEED = 7;

  private static Scenario scenario(
      int servers,
      int forwarders,
      int replicas,
      int workers,
      double serviceMillis,
      List<Double> speeds,
      double roundTripMillis,
      double seconds,
      List<Disturbance> disturbances) {
    return new Scenario(
        "test",
        "",
        servers,
        forwarders,
        replicas,
        workers,
        10_000,
        serviceMillis,
        Service.EXPONENTIAL,
        speeds,
        List.of(0),
        List.of(0),
        List.of(List.of(roundTripMillis)),
        0,
        List.of(1.0),
        List.of(),
        seconds,
        seconds / 4,
        50_000,
        disturbances);
  }

  /// Returns the mean latency in milliseconds in the supermarket model: one dispatcher, many
  /// servers with one worker each, and no network delay.
  private static double supermarketMean(Baselines kind) {
    var scenario = scenario(100, 1, 100, 1, 1, List.of(1.0), 0, 8, List.of());
    return Simulation.run(scenario, 0.9, kind, SEED).meanMillis();
  }

  /// The mean latency of an M/M/1 queue at load 0.9 is 1 / (1 - 0.9).
  @Test
  void randomChoiceTakesTheTimeOfASingleQueue() {
    assertEquals(10.0, supermarketMean(Baselines.RANDOM), 0.7);
  }

  /// Round robin over many servers approximates a D/M/1 queue. Its mean latency at load 0.9 is 1 /
  /// (1 - σ), where σ = e^(-(1 - σ) / 0.9).
  @Test
  void roundRobinTakesTheTimeOfEvenArrivals() {
    double sigma = 0.8;
    for (int i = 0; i < 1_000; i++) {
      sigma = Math.exp(-(1 - sigma) / 0.9);
    }
    assertEquals(1 / (1 - sigma), supermarketMean(Baselines.ROUND_ROBIN), 0.4);
  }

  /// Mitzenmacher (2001), table 1, gives a mean latency of 2.61 at load 0.9.
  @Test
  void leastRequestTakesTheTimeOfTheSupermarketModel() {
    assertEquals(2.61, supermarketMean(Baselines.LEAST_REQUEST), 0.1);
  }

  /// Jenson (Buoyant, 2016), "Beyond Round Robin", uses 11 servers, one of them slow. The share of
  /// requests answered within one second is 95 % with round robin, 99 % with least loaded, and 99.9
  /// % with peak EWMA.
  @Test
  void peakEwmaAvoidsTheSlowOneOfElevenServers() {
    var speeds = List.of(0.02, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0, 1.0);
    var scenario = scenario(11, 1, 11, 400, 40, speeds, 1, 60, List.of());
    double roundRobin = withinASecond(scenario, Baselines.ROUND_ROBIN);
    double leastLoaded = withinASecond(scenario, Baselines.LEAST_REQUEST);
    double peakEwma = withinASecond(scenario, Baselines.PEAK_EWMA);
    assertEquals(0.95, roundRobin, 0.015);
    assertEquals(0.99, leastLoaded, 0.009);
    assertTrue(peakEwma >= 0.999, () -> "share of queries answered within one second: " + peakEwma);
  }

  private static double withinASecond(Scenario scenario, Baselines kind) {
    var latencies = Simulation.run(scenario, 0.01, kind, SEED).latencies();
    return latencies.getPercentileAtOrBelowValue(1_000_000) / 100;
  }

  /// The simulations of the C3 paper (NSDI'15) use 150 clients, 3 replicas and 50 servers, each
  /// with 4 workers and a service time of 4 ms. Server speeds switch between 1 and 3 at an interval
  /// T. The advantage of C3 over least outstanding requests grows with T.
  @Test
  void c3GainsMoreTheLongerServersStaySlow() {
    double fast = c3Gain(0.01);
    double slow = c3Gain(0.5);
    assertTrue(slow < 0.6 && slow < fast, () -> "T=10 ms: " + fast + ", T=500 ms: " + slow);
  }

  private static double c3Gain(double everySeconds) {
    List<Disturbance> changes = List.of(new Scenario.Fluctuation(3, everySeconds));
    var scenario = scenario(50, 150, 3, 4, 4, List.of(1.0), 0.5, 4, changes);
    double usual = 0.7 * 2; // 70 % of the mean speed, (1 + 3) / 2
    double ours = Simulation.run(scenario, usual, Baselines.C3, SEED).millis(99);
    return ours / Simulation.run(scenario, usual, Baselines.LEAST_REQUEST, SEED).millis(99);
  }

  /// The Prequal paper (NSDI'24) varies the quantile of requests in flight (RIF) while half of the
  /// servers run at half speed. Choosing a server by RIF alone is worse than Prequal's combined
  /// rule. The paper also finds that choosing by latency alone is much worse. The simulation does
  /// not reproduce that result, because simulated servers estimate their latency accurately at
  /// every load.
  @Test
  void prequalsRuleIsBetterThanQueriesInFlightAlone() {
    double flight = prequalP99(0);
    double rule = prequalP99(Prequal.RIF_QUANTILE);
    assertTrue(
        rule < 0.92 * flight, () -> "p99 in ms: RIF alone " + flight + ", Prequal's rule " + rule);
  }

  private static double prequalP99(double rifQuantile) {
    var scenario = scenario(100, 100, 100, 4, 1, List.of(1.0, 0.5), 2, 0.5, List.of());
    var kind =
        RouterKind.named(
            "prequal",
            (of, random) ->
                new Prequal(of.servers(), Prequal.Pool.ALL_ANSWERS, rifQuantile, random));
    return Simulation.run(scenario, 0.75, kind, SEED).millis(99);
  }

  /// With few servers, keeping older probe responses in the pool lets Prequal avoid a slow server.
  @Test
  void prequalsPoolsDifferWithFewServers() {
    var scenario = scenario(3, 3, 3, 4, 1, List.of(1.0, 0.25, 1.0), 0.5, 2, List.of());
    double all = Simulation.run(scenario, 0.5, Baselines.PREQUAL, SEED).millis(99);
    double newest = Simulation.run(scenario, 0.5, Baselines.PREQUAL_NEWEST, SEED).millis(99);
    assertTrue(
        all < 0.7 * newest,
        () -> "p99 in ms: all responses kept " + all + ", only the newest kept " + newest);
  }

  /// A single M/M/4 queue at load 0.75 has a mean latency of 1.51 ms. No choice among separate
  /// queues can beat one shared queue.
  @Test
  void theOracleIsNearASingleQueue() {
    var scenario = scenario(1, 1, 1, 4, 1, List.of(1.0), 0, 20, List.of());
    var ten = scenario(10, 10, 10, 4, 1, List.of(1.0), 0, 4, List.of());
    assertEquals(1.51, Simulation.run(scenario, 0.75, RouterKind.oracle(), SEED).meanMillis(), 0.1);
    double mean = Simulation.run(ten, 0.75, RouterKind.oracle(), SEED).meanMillis();
    assertTrue(mean >= 0.98 && mean < 1.1, () -> "mean latency in ms with ten servers: " + mean);
  }

  /// The timeout is 50 s, but another server answers the queries sent to the dead server much
  /// sooner.
  @Test
  void queriesToADeadServerAreHedgedBeforeTheyTimeOut() {
    List<Disturbance> deaths = List.of(new Scenario.Crash(true, 0.5, 1));
    var scenario = scenario(3, 3, 3, 4, 1, List.of(1.0), 0.5, 4, deaths);
    var outcome = Simulation.run(scenario, 0.5, RouterKind.ours(RouterConstants.STANDARD), SEED);
    assertTrue(outcome.millisAfterLoss(100) < 100, () -> outcome.millisAfterLoss(100) + " ms");
    assertTrue(outcome.resentPerQuery() < 0.01);
  }

  @Test
  void theSameSeedGivesTheSameOutcome() {
    var scenario = scenario(3, 3, 3, 4, 1, List.of(1.0), 0.5, 0.5, List.of());
    var kind = RouterKind.ours(RouterConstants.STANDARD);
    var one = Simulation.run(scenario, 0.8, kind, SEED);
    var other = Simulation.run(scenario, 0.8, kind, SEED);
    assertEquals(one.latencies(), other.latencies());
  }
}
