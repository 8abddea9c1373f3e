package io.swarmdns.bench.cluster;

import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// A set of writers that submit edits to one node, with one request per edit. Opens as many
/// connections as needed to stay within the node's limit of concurrent calls per connection.
public final class NodeEditWriters implements AutoCloseable {
  /// The number of owner names that each writer cycles through.
  private static final int NAMES = 1_000;

  private static final long TIMEOUT_MILLIS = 60_000;

  private final List<BenchAdminClient> connections = new ArrayList<>();
  private final List<ClosedLoop.Writer> writers = new ArrayList<>();

  /// @param wait the stage at which an edit counts as complete: committed, or served by all live
  ///   nodes
  public NodeEditWriters(BenchNode node, String origin, int count, Wait wait) {
    for (int i = 0; i < count; i++) {
      if (i % BenchAdminClient.CALLS_MAX == 0) {
        connections.add(node.newAdminClient());
      }
      writers.add(writer(connections.getLast(), origin, "w" + i + "-", wait));
    }
  }

  private static ClosedLoop.Writer writer(
      BenchAdminClient admin, String origin, String prefix, Wait wait) {
    // Start at a random IP address, so that this writer does not repeat the values of earlier
    // writers. An edit that changes nothing would be cheaper for the node.
    int first = ThreadLocalRandom.current().nextInt();
    return number -> {
      var request = RecordEdits.address(origin, prefix + number % NAMES, first + number, wait);
      return switch (EditAttempt.send(admin, request, TIMEOUT_MILLIS)) {
        case AttemptResult.Done(_, long committed, long live) ->
            wait == Wait.LIVE ? live : committed;
        case AttemptResult.Rejected(var refused) ->
            throw new IOException("the change was rejected: " + refused);
        case AttemptResult.Unknown(var why) ->
            throw new IOException("the outcome of the change is unknown: " + why);
      };
    };
  }

  public List<ClosedLoop.Writer> writers() {
    return writers;
  }

  @Override
  public void close() {
    connections.forEach(BenchAdminClient::close);
  }
}
