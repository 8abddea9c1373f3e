package io.swarmdns.transport;

import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A [Relay] that queues each query until the test supplies its outcome.
public final class FakeRelay implements Relay {
  private static final int TIMEOUT_SECONDS = 10;

  /// The options that accompany the queries of a node with the default settings.
  static final Optional<ResponseOptions> DEFAULT_OPTIONS =
      Optional.of(ResponseOptions.newBuilder().setUdpSizeMax(1232).setKeepaliveTenths(100).build());

  /// A relayed query that is waiting for its outcome.
  public record PendingQuery(int group, DeferredQuery exchange) {
    int id() {
      return Queries.id(exchange.query());
    }

    /// Answers as another node would.
    public void answer() {
      exchange.answered(Queries.answer(exchange.query()));
    }
  }

  final BlockingQueue<PendingQuery> pending = new LinkedBlockingQueue<>();
  volatile int unverifiedCapacity = Integer.MAX_VALUE;

  @Override
  public int unverifiedCapacity() {
    return unverifiedCapacity;
  }

  @Override
  public void relay(int group, DeferredQuery exchange) {
    pending.add(new PendingQuery(group, exchange));
  }

  /// Removes and returns the oldest pending query, waiting for one if necessary.
  public PendingQuery next() throws InterruptedException {
    var next = pending.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("no query was relayed");
    }
    return next;
  }
}
