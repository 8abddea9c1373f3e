package io.swarmdns.bench.load;

import io.swarmdns.bench.BackgroundWork;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// Sends queries at a fixed rate while other work runs.
///
/// @param generator the load generator that sends the queries
/// @param port the server's port
/// @param queries the query file
public record SteadyLoad(LoadGenerator generator, int port, Path queries) {
  /// The minimum fraction of the scheduled queries that must be sent for the rate to count as
  /// sustained.
  private static final double RATE_HELD_MIN = 0.99;

  /// The results of the queries, and the output of the concurrent work.
  public record LoadResult(Outcome queries, String output) {}

  /// Sends queries as fast as the server answers them.
  public Outcome saturate(double seconds) throws IOException, InterruptedException {
    return generator.saturate(port, queries, seconds);
  }

  /// Finds the query rate that produces the given CPU load. See [LoadGenerator#rateAt].
  public double rateAt(double share, long pid) throws IOException, InterruptedException {
    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    return generator.rateAt(share, server, queries, pid);
  }

  /// Starts the query load and the given work at the same time, and waits for both to finish.
  ///
  /// @param rate queries per second
  public LoadResult during(double rate, double seconds, Callable<String> work)
      throws IOException, InterruptedException {
    var other = BackgroundWork.start(work);
    var outcome = generator.run(port, queries, seconds, rate);
    if (outcome.sent() < rate * seconds * RATE_HELD_MIN) {
      System.err.printf(
          "WARNING: the target rate was %.0f queries per second, but only"
              + " %.0f were sent; the machine may be overloaded%n",
          rate, outcome.sent() / seconds);
    }
    return new LoadResult(outcome, other.await());
  }
}
