package io.swarmdns.server.it.api;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestNode;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// Sends DNS queries, and HTTP requests with a credential of its own, while [ReplyMemoryIT]
/// overloads a node.
final class OtherClients implements AutoCloseable {
  static final String ZONE = "other.test.";

  private static final Duration QUERY_PAUSE = Duration.ofMillis(20);
  private static final Duration REQUEST_PAUSE = Duration.ofMillis(200);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Future<Tally> queries;
  private final Future<Tally> requests;

  record Tally(int attempts, int failures, long slowestMillis) {
    static final Tally NONE = new Tally(0, 0, 0);

    Tally plus(Tally other) {
      return new Tally(
          attempts + other.attempts,
          failures + other.failures,
          Math.max(slowestMillis, other.slowestMillis));
    }

    @Override
    public String toString() {
      return "%d of %d failed, slowest %d ms".formatted(failures, attempts, slowestMillis);
    }
  }

  OtherClients(TestNode node, ApiClient client) {
    queries = repeat(QUERY_PAUSE, () -> node.answers("www." + ZONE, "192.0.2.1"));
    requests = repeat(REQUEST_PAUSE, () -> client.send("GET zones/" + ZONE).statusCode() == 200);
  }

  private Future<Tally> repeat(Duration pause, Callable<Boolean> attempt) {
    var task =
        new FutureTask<>(() -> {
          var tally = Tally.NONE;
          do {
            long startNanos = System.nanoTime();
            int failures = attempt.call() ? 0 : 1;
            tally =
                tally.plus(new Tally(1, failures, (System.nanoTime() - startNanos) / 1_000_000));
          } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
          return tally;
        });
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /// Blocks until this object is closed. A query fails if it has no answer after two seconds.
  Tally queries() throws ExecutionException, InterruptedException {
    return queries.get();
  }

  /// Blocks until this object is closed.
  Tally requests() throws ExecutionException, InterruptedException {
    return requests.get();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
