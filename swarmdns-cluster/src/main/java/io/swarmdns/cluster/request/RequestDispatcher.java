package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Batch.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Receives AXFR, IXFR, NOTIFY, UPDATE and signed queries from the event loops. Each request runs
/// on a virtual thread, and is handled locally or forwarded to a node that holds the zone. Ordinary
/// queries that only need relaying are passed on unchanged.
public final class RequestDispatcher implements Relay {
  /// The maximum number of concurrent requests. A transfer uses a few hundred kilobytes of memory.
  private static final int CONCURRENT_MAX = 400;

  private static final Duration HOLD_MAX = Duration.ofSeconds(20);

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(RequestDispatcher.class));

  private final Relay queries;
  private final Semaphore permits = new Semaphore(CONCURRENT_MAX);

  /// The future responses to the UDP updates that are in progress, by fingerprint.
  private final Map<ByteString, CompletableFuture<byte[]>> updatesInProgress =
      new ConcurrentHashMap<>();

  private volatile @Nullable Handlers handlers;
  private final CountDownLatch opened = new CountDownLatch(1);
  private volatile long holdUntilNanos = System.nanoTime();

  /// The handlers for requests.
  ///
  /// @param local handles requests on this node
  /// @param forwarder selects other nodes for zones that this node does not hold
  public record Handlers(DnsRequestHandler local, RequestForwarder forwarder) {}

  /// @param queries relays the ordinary queries that only other nodes can answer
  public RequestDispatcher(Relay queries) {
    this.queries = queries;
  }

  /// Starts accepting requests.
  public void open(Handlers now) {
    handlers = now;
    opened.countDown();
  }

  /// Makes requests wait some seconds for [#open]. A starting node already serves new serials, and
  /// after a refused transfer, a secondary server waits for the SOA RETRY time.
  public void holdRequests() {
    holdUntilNanos = System.nanoTime() + HOLD_MAX.toNanos();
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
    return handlers != null || holdUntilNanos - System.nanoTime() > 0;
  }

  @Override
  public void handleRequest(DeferredQuery exchange) {
    var now = handlers;
    if (!permits.tryAcquire()) {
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
            dispatch(exchange);
          } finally {
            permits.release();
          }
        });
  }

  private void dispatch(DeferredQuery exchange) {
    try {
      var now =
          opened.await(holdUntilNanos - System.nanoTime(), TimeUnit.NANOSECONDS) ? handlers : null;
      if (now == null) {
        exchange.failed();
        return;
      }
      var message = new ClientMessage(exchange.query(), exchange.client());
      if (exchange.client().transport() == Transport.UDP) {
        var only = new SingleMessageSink();
        complete(exchange, dispatchDatagram(now, message, only), only);
      } else {
        complete(exchange, dispatch(now, message, exchange::send), null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      exchange.failed();
    } catch (RuntimeException | Error e) {
      LOG.warn("unexpected error while handling a DNS request", e);
      exchange.failed();
    }
  }

  /// Handles a UDP request. The retransmission of an UPDATE that is still in progress is not
  /// evaluated again, but gets the response to the original message.
  private Outcome dispatchDatagram(Handlers handlers, ClientMessage message, SingleMessageSink sink)
      throws InterruptedException {
    if (!DnsRequest.isUpdate(message.bytes())) {
      return dispatch(handlers, message, sink);
    }
    var fingerprint = UpdateRequestId.fingerprint(message);
    var response = new CompletableFuture<byte[]>();
    var original = updatesInProgress.putIfAbsent(fingerprint, response);
    if (original != null) {
      sink.send(original.join());
      return sink.message.length > 0 ? Outcome.ANSWERED : Outcome.UNANSWERED;
    }
    try {
      return dispatch(handlers, message, sink);
    } finally {
      updatesInProgress.remove(fingerprint);
      response.complete(sink.message);
    }
  }

  private static Outcome dispatch(Handlers handlers, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    for (var node : handlers.forwarder().targets(handlers.local().route(message))) {
      var end = handlers.forwarder().forward(node, message, sink);
      if (end.isPresent()) {
        return end.get();
      }
    }
    return handlers.local().handle(message, sink);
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

  /// Captures the single response message of a UDP request.
  private static final class SingleMessageSink implements XfrSink {
    private byte[] message = new byte[0];

    @Override
    public boolean send(byte[] only) {
      message = only;
      return true;
    }
  }
}
