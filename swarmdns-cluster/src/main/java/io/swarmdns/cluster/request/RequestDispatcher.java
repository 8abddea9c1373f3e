package io.swarmdns.cluster.request;

import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Batch.Transport;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Takes requests from the event loops: each is answered by a virtual thread, here or by a node
/// that holds the zone. Queries that only need relaying go on as they are.
public final class RequestDispatcher implements Relay {
  /// Requests that are answered at a time. A transfer takes some hundred kilobytes.
  private static final int CONCURRENT_MAX = 400;

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(RequestDispatcher.class));

  private final Relay queries;
  private final Semaphore permits = new Semaphore(CONCURRENT_MAX);
  private volatile @Nullable Handlers handlers;

  /// Who answers.
  ///
  /// @param forwarder nodes that hold what this one does not
  public record Handlers(DnsRequestHandler local, RequestForwarder forwarder) {}

  /// @param queries takes plain queries that only other nodes can answer
  public RequestDispatcher(Relay queries) {
    this.queries = queries;
  }

  /// From now on requests are taken.
  public void open(Handlers now) {
    handlers = now;
  }

  @Override
  public boolean relaysQueries() {
    return queries.relaysQueries();
  }

  @Override
  public int unverifiedCapacity() {
    return queries.unverifiedCapacity();
  }

  @Override
  public void relay(int group, DeferredQuery exchange) {
    queries.relay(group, exchange);
  }

  @Override
  public boolean acceptsRequests() {
    return handlers != null;
  }

  @Override
  public void handleRequest(DeferredQuery exchange) {
    var now = handlers;
    if (now == null || !permits.tryAcquire()) {
      if (now != null) {
        now.local().metrics().countOverloaded();
      }
      exchange.failed();
      return;
    }
    Thread.ofVirtual()
        .name("request")
        .start(() -> {
          try {
            dispatch(now, exchange);
          } finally {
            permits.release();
          }
        });
  }

  private static void dispatch(Handlers handlers, DeferredQuery exchange) {
    try {
      if (exchange.client().transport() == Transport.UDP) {
        var only = new SingleMessageSink();
        complete(exchange, dispatch(handlers, exchange, only), only);
      } else {
        complete(exchange, dispatch(handlers, exchange, exchange::send), null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      exchange.failed();
    } catch (RuntimeException | Error e) {
      LOG.warn("a request could not be answered", e);
      exchange.failed();
    }
  }

  private static Outcome dispatch(Handlers handlers, DeferredQuery exchange, XfrSink sink)
      throws InterruptedException {
    byte[] query = exchange.query();
    for (var node : handlers.forwarder().targets(query)) {
      var end = RequestForwarder.forward(node, query, exchange.client(), sink);
      if (end.isPresent()) {
        return end.get();
      }
    }
    return handlers.local().handle(query, exchange.client(), sink);
  }

  private static void complete(
      DeferredQuery exchange, Outcome end, @Nullable SingleMessageSink only) {
    switch (end) {
      case FAILED -> exchange.failed();
      case UNANSWERED -> exchange.unanswered();
      case ANSWERED -> {
        if (only == null) {
          exchange.done();
        } else {
          exchange.answered(only.message);
        }
      }
    }
  }

  /// The one message that leaves by UDP.
  private static final class SingleMessageSink implements XfrSink {
    private byte[] message = new byte[0];

    @Override
    public boolean send(byte[] only) {
      message = only;
      return true;
    }
  }
}
