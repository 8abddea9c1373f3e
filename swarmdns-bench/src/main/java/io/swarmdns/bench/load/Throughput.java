package io.swarmdns.bench.load;

import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import java.util.List;
import java.util.Optional;

/// One server's maximum query rate and CPU use over several rounds.
public final class Throughput {
  /// The fraction of its core above which a process counts as saturated. A server with a backlog
  /// never sleeps; the margin allows for the 10 ms resolution of CPU times and for background work.
  private static final double SATURATED = 0.93;

  private final String label;
  private final Measurements qps = new Measurements();
  private final Measurements userMicros = new Measurements();
  private final Measurements systemMicros = new Measurements();
  private final Measurements serverBusy = new Measurements();
  private final Measurements generatorBusy = new Measurements();
  private long lost;

  public Throughput(String label) {
    this.label = label;
  }

  /// @param used the server's CPU time during the round
  public void add(Outcome round, CpuTime used) {
    qps.add(round.qps());
    userMicros.add((double) used.userMicros() / round.answered());
    systemMicros.add((double) used.systemMicros() / round.answered());
    serverBusy.add(used.micros() / 1e6 / round.seconds());
    generatorBusy.add(round.busy());
    lost += round.lost();
  }

  public double qps() {
    return qps.median();
  }

  /// Returns a warning if the server was not saturated. A busy generator alone proves nothing,
  /// because a generator with spare time reads the responses in smaller batches.
  public Optional<String> warning() {
    if (serverBusy.median() >= SATURATED) {
      return Optional.empty();
    }
    String cause =
        generatorBusy.median() >= SATURATED
            ? "the load generator is the limit"
            : "other processes or lost queries limit the rate";
    return Optional.of(
        "WARNING: %s: %s; the server used %.0f %% of its core and the generator %.0f %%"
            .formatted(label, cause, 100 * serverBusy.median(), 100 * generatorBusy.median()));
  }

  /// Returns the figures for a `RESULT` line, each preceded by a space.
  public String resultKeys(String prefix) {
    return " %1$s_qps=%2$.0f %1$s_user_us=%3$.2f %1$s_sys_us=%4$.2f"
        .formatted(prefix, qps(), userMicros.median(), systemMicros.median());
  }

  public static void printTable(BenchZone zone, QueryMix mix, List<Throughput> rows) {
    System.out.printf("%n%s, %s records%n", mix.label(), zone.name());
    System.out.printf(
        "  %37s %20s %8s %8s %7s %9s %6s%n",
        "queries/s", "(lowest, highest)", "user", "system", "server", "generator", "lost");
    for (var row : rows) {
      System.out.printf(
          "  %-27s %9.0f (%8.0f, %8.0f) %5.2f us %5.2f us %5.0f %% %7.0f %% %6d%n",
          row.label,
          row.qps(),
          row.qps.min(),
          row.qps.max(),
          row.userMicros.median(),
          row.systemMicros.median(),
          100 * row.serverBusy.median(),
          100 * row.generatorBusy.median(),
          row.lost);
    }
  }
}
