package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/// A kind of router that the simulation can compare.
public interface RouterKind {
  /// Returns the router's name in reports.
  String label();

  /// Creates the router of one forwarder.
  ///
  /// @param random the router's source of randomness
  Balancer create(Scenario scenario, RandomGenerator random);

  /// Returns the SwarmDNS router with the given tuning constants.
  static RouterKind ours(RouterConstants constants) {
    return named("ours", (scenario, random) -> new PheromoneBalancer(scenario, constants, random));
  }

  /// Returns the [OracleBalancer], which shows the best achievable result.
  static RouterKind oracle() {
    return named("oracle", OracleBalancer::new);
  }

  /// Returns a router kind with the given label and constructor.
  static RouterKind named(
      String label, BiFunction<Scenario, RandomGenerator, Balancer> constructor) {
    return new RouterKind() {
      @Override
      public String label() {
        return label;
      }

      @Override
      public Balancer create(Scenario scenario, RandomGenerator random) {
        return constructor.apply(scenario, random);
      }
    };
  }

  /// The load balancers that the SwarmDNS router is compared with.
  enum Baselines implements RouterKind {
    ROUND_ROBIN("round-robin"),
    RANDOM("random"),
    LEAST_REQUEST("least-request"),
    PEAK_EWMA("peak-ewma"),
    C3("c3"),
    PREQUAL("prequal"),
    PREQUAL_NEWEST("prequal-newest");

    private final String label;

    Baselines(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }

    @Override
    public Balancer create(Scenario scenario, RandomGenerator random) {
      int servers = scenario.servers();
      return switch (this) {
        case ROUND_ROBIN -> new BaselineBalancer.RoundRobin(servers, random);
        case RANDOM -> new BaselineBalancer.RandomChoice(servers, random);
        case LEAST_REQUEST -> new BaselineBalancer.LeastRequest(servers, random);
        case PEAK_EWMA -> new PeakEwma(servers, random);
        case C3 -> {
          double serverRate = scenario.workers() / scenario.serviceMillis() * 1e3;
          yield new C3(servers, scenario.forwarders(), serverRate, random);
        }
        case PREQUAL ->
            new Prequal(servers, Prequal.Pool.ALL_ANSWERS, Prequal.RIF_QUANTILE, random);
        case PREQUAL_NEWEST ->
            new Prequal(servers, Prequal.Pool.NEWEST_ANSWERS, Prequal.RIF_QUANTILE, random);
      };
    }
  }
}
