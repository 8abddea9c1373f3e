package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.cluster.request.DnsRequestHandler.Outcome;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Batch.Transport;
import io.swarmdns.zone.name.Rcode;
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
  /// The limit on concurrent requests, which applies separately to UPDATEs and to the other kinds.
  /// A transfer uses a few hundred kilobytes of memory.
  private static final int CONCURRENT_MAX = 400;

  private static final Duration HOLD_MAX = Duration.ofSeconds(20);

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(RequestDispatcher.class));

  private final Relay queries;

  /// UPDATEs wait for commits, so they have their own limit and cannot starve signed queries.
  private final Semaphore updatePermits = new Semaphore(CONCURRENT_MAX);

  private final Semaphore otherPermits = new Semaphore(CONCURRENT_MAX);
  private final MoveRetries moveRetries =
      new MoveRetries(CONCURRENT_MAX / 2, LeaderClient.EDIT_TIMEOUT);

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
    var permits = DnsRequest.isUpdate(exchange.query()) ? updatePermits : otherPermits;
    if (!permits.tryAcquire()) {
      if (now != null) {
        now.local().metrics().countOverloaded();
      }
      failTemporarily(exchange);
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
    var message = new ClientMessage(exchange.query(), exchange.client());
    try {
      var now =
          opened.await(holdUntilNanos - System.nanoTime(), TimeUnit.NANOSECONDS) ? handlers : null;
      if (now == null) {
        failTemporarily(exchange);
        return;
      }
      if (exchange.client().transport() == Transport.UDP) {
        var only = new SingleMessageSink();
        complete(exchange, dispatchDatagram(now, message, only), only);
      } else {
        complete(exchange, dispatch(now, message, exchange::send), null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failTemporarily(exchange);
    } catch (RuntimeException | Error e) {
      LOG.warn("unexpected error while handling a DNS request", e);
      failTemporarily(exchange);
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

  private Outcome dispatch(Handlers handlers, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    return moveRetries.run(message, next -> attempt(handlers, next, sink));
  }

  private static Outcome attempt(Handlers handlers, ClientMessage message, XfrSink sink)
      throws InterruptedException {
    var zone = handlers.local().route(message);
    var holders = handlers.forwarder().targets(zone, message);
    if (zone.isPresent() && !holders.isEmpty()) {
      var forwarded =
          handlers.forwarder().forward(zone.get().id(), zone.get().group(), holders, message, sink);
      if (forwarded.isPresent()) {
        return forwarded.get() == Outcome.RESULT_UNKNOWN
            ? handlers.local().failForwardedUpdate(zone.get().id(), message, sink)
            : forwarded.get();
      }
    }
    // Waiting for a move does not help if the holders are unreachable.
    boolean isLocal = holders.isEmpty() && zone.filter(it -> it.held() != null).isPresent();
    return handlers.local().handle(isLocal ? message : message.lastAttempt(), sink);
  }

  /// Responds with SERVFAIL. The query engine's errors, REFUSED and NOTAUTH, would tell the client
  /// that its grant or its key is wrong.
  private static void failTemporarily(DeferredQuery exchange) {
    DnsRequest.parse(exchange.query())
        .ifPresentOrElse(
            request -> exchange.answered(request.response(Rcode.SERVFAIL)), exchange::failed);
  }

  private static void complete(
      DeferredQuery exchange, Outcome end, @Nullable SingleMessageSink only) {
    switch (end) {
      case MALFORMED -> exchange.failed();
      case FAILED, MOVING, RESULT_UNKNOWN -> failTemporarily(exchange);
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
