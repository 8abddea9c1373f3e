package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.load.QueryMix;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs the JMH microbenchmark [ResponderBenchmark] with allocation profiling.
@Command(
    name = "jmh",
    description =
        "Measures time and allocated bytes per query in"
            + " the query engine, without network I/O.",
    footer = "%nExample:%n  scripts/bench jmh --zone 2100k --mix MIXED,SIGNED")
public final class JmhBench extends BenchCommand {
  @Option(
      names = "--zone",
      split = ",",
      description = "test zones, from 135k, 2100k; default: both")
  String[] zones = {"135k", "2100k"};

  @Option(names = "--mix", split = ",", description = "query mixes; default: all")
  QueryMix[] mixes = QueryMix.values();

  @Option(
      names = "--threads",
      description = "number of threads that answer from the same zone; default: ${DEFAULT-VALUE}")
  int threads = 1;

  @Option(
      names = "--limited",
      description = "enable rate limiting, with all queries coming from one client")
  boolean limited;

  @Override
  public Integer call() throws RunnerException {
    String[] names = new String[mixes.length];
    for (int i = 0; i < mixes.length; i++) {
      names[i] = mixes[i].name();
    }
    new Runner(
            new OptionsBuilder()
                .include(ResponderBenchmark.class.getSimpleName())
                .param("zone", zones)
                .param("mix", names)
                .param("limited", "" + limited)
                .threads(threads)
                .addProfiler(GCProfiler.class)
                .build())
        .run();
    return 0;
  }
}
