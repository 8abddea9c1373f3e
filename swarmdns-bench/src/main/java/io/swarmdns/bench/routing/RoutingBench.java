package io.swarmdns.bench.routing;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Simulates the SwarmDNS query router and six baseline load balancers on the same queries. A
/// reported ratio is the SwarmDNS figure divided by the figure of the best baseline. The best
/// baseline is the one with the lowest 99th percentile latency, averaged over all seeds.
@Command(
    name = "routing",
    description =
        "Compares the router for relayed queries with six"
            + " other load balancers in a simulation.",
    footer = "%nExample:%n  scripts/bench routing --quick")
public final class RoutingBench extends BenchCommand {
  private static final String REPORT = "swarmdns-bench/src/main/scenarios/report.yaml";

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description =
          "scenario file, with the keys described in README.md next"
              + " to the default file; default: ${DEFAULT-VALUE}")
  Path file = Path.of(REPORT);

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description =
          "range of random seeds to run each router with;"
              + " default: 1001..1030, or 1001..1002 with --quick")
  Optional<String> seeds = Optional.empty();

  @Option(names = "--quick", description = "use 2 seeds instead of 30")
  boolean quick;

  @Option(
      names = "--plots",
      paramLabel = "DIRECTORY",
      description = "write an SVG chart of each case, and a page of tables, to this directory")
  Optional<Path> plots = Optional.empty();

  @Override
  public Integer call() throws Exception {
    String[] range = seeds.orElse(quick ? "1001..1002" : "1001..1030").split("\\.\\.", -1);
    long first = Long.parseLong(range[0]);
    long last = Long.parseLong(range[range.length - 1]);
    System.out.printf(
        "%s, seeds %d to %d; p50, p99 and p99.9 latency in"
            + " ms, with 95 %% confidence intervals%n",
        file, first, last);
    var tables = new RoutingReport();
    var lines = new ArrayList<String>();
    for (var scenario : ScenarioFile.read(file)) {
      for (double utilisation : scenario.utilisations()) {
        var all = runCase(scenario, utilisation, first, last);
        tables.add(all);
        lines.add(line(all));
      }
    }
    if (plots.isPresent()) {
      String command =
          String.format("scripts/bench routing --scenario %s --seeds %d..%d", file, first, last);
      tables.write(plots.get().resolve("README.md"), command);
    }
    lines.forEach(System.out::println);
    return 0;
  }

  private RouterComparison runCase(Scenario scenario, double utilisation, long first, long last)
      throws IOException {
    String name = String.format("%s/%.0f", scenario.name(), utilisation * 100);
    System.out.printf("%n%s (%s)%n", name, scenario.description());
    System.out.printf(
        "%-14s %15s %17s %17s %20s %13s %13s %8s%n",
        "router", "p50", "p99", "p99.9", "errors %", "imbalance", "probes", "resent %");
    var results = new ArrayList<CaseResult>();
    for (var kind : kinds()) {
      var result = CaseResult.run(scenario, utilisation, kind, first, last);
      results.add(result);
      print(result);
    }
    if (plots.isPresent()) {
      BarChart.write(plots.get().resolve(name.replace('/', '-') + ".svg"), name, results);
    }
    var baselines = results.subList(1, results.size() - 1);
    return new RouterComparison(
        name, scenario.description(), results.getFirst(), baselines, results.getLast());
  }

  private static List<RouterKind> kinds() {
    var kinds = new ArrayList<RouterKind>();
    kinds.add(RouterKind.ours(RouterConstants.STANDARD));
    kinds.addAll(List.of(RouterKind.Baselines.values()));
    kinds.add(RouterKind.oracle());
    return kinds;
  }

  private static void print(CaseResult result) {
    var errors = result.errorRate();
    System.out.printf(
        "%-14s %15s %17s %17s %11.4f ± %-6.4f %13s %13s %8.2f%n",
        result.router(),
        result.millis(50).text(),
        result.millis(99).text(),
        result.millis(99.9).text(),
        errors.mean() * 100,
        errors.bound() * 100,
        result.estimate(SimulationResult::imbalance).text(),
        result.estimate(SimulationResult::probesPerQuery).text(),
        result.estimate(SimulationResult::resentPerQuery).mean() * 100);
  }

  private static String line(RouterComparison of) {
    var ours = of.ours();
    var best = of.best(99);
    var ratio = ours.ratio(best, outcome -> outcome.millis(99));
    var imbalance = ours.estimate(SimulationResult::imbalance);
    var probes = ours.estimate(SimulationResult::probesPerQuery);
    String line =
        String.format(
            "RESULT routing case=%s ours_p99_ms=%.3f best_p99_ms=%.3f best_name=%s p99_ratio=%.3f"
                + " p99_ratio_bound=%.3f oracle_p99_ratio=%.3f p999_ratio=%.3f errors=%.6f"
                + " best_errors=%.6f peak_ewma_errors=%.6f prequal_p999_ratio=%.3f"
                + " goodput_ratio=%.4f imbalance=%.3f imbalance_bound=%.3f probes=%.3f"
                + " probes_bound=%.3f",
            of.name(),
            ours.millis(99).mean(),
            best.millis(99).mean(),
            best.router(),
            ratio.mean(),
            ratio.mean() + ratio.bound(),
            of.oracle().ratio(best, outcome -> outcome.millis(99)).mean(),
            ours.ratio(of.best(99.9), outcome -> outcome.millis(99.9)).mean(),
            ours.errorRate().mean(),
            best.errorRate().mean(),
            of.baseline(RouterKind.Baselines.PEAK_EWMA).errorRate().mean(),
            ours.ratio(of.prequal(), outcome -> outcome.millis(99.9)).mean(),
            ours.ratio(of.mostReliable(), outcome -> 1 - outcome.errorRate()).mean(),
            imbalance.mean(),
            imbalance.bound(),
            probes.mean(),
            probes.bound());
    return of.hasLoss() ? line + afterLoss(of) : line;
  }

  private static String afterLoss(RouterComparison of) {
    return String.format(
        " prequal_p999_after_loss_ratio=%.3f",
        of.ours().ratio(of.prequal(), outcome -> outcome.millisAfterLoss(99.9)).mean());
  }
}
