package io.swarmdns.bench.load;

import io.swarmdns.bench.load.LoadGenerator.Outcome;
import java.io.IOException;
import java.nio.file.Path;

/// Sends the queries of a file to a local server.
///
/// @param generator the load generator that sends the queries
/// @param port the server's port
/// @param queries the query file
public record SteadyLoad(LoadGenerator generator, int port, Path queries) {
  /// Sends queries as fast as the server answers them.
  public Outcome saturate(double seconds) throws IOException, InterruptedException {
    return generator.saturate(port, queries, seconds);
  }
}
