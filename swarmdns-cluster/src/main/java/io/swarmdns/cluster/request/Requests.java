package io.swarmdns.cluster.request;

import io.swarmdns.authority.xfrout.XfrSink;
import io.swarmdns.transport.core.Exchange;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.cluster.request.RequestDesk.End;
import io.swarmdns.zone.answer.Batch.Transport;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Takes requests from the event loops: each is answered by a virtual thread, here or by a node
/// that holds the zone. Queries that only need relaying go on as they are.
public final class Requests implements Relay {
  /// Requests that are answered at a time. A transfer takes some hundred kilobytes.
  private static final int AT_ONCE_MAX = 400;

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(Requests.class));

  private final Relay queries;
  private final Semaphore room = new Semaphore(AT_ONCE_MAX);
  private volatile @Nullable Desks desks;

  /// Who answers.
  ///
  /// @param others nodes that hold what this one does not
  public record Desks(RequestDesk here, OtherDesks others) {}

  /// @param queries takes plain queries that only other nodes can answer
  public Requests(Relay queries) {
    this.queries = queries;
  }

  /// From now on requests are taken.
  public void open(Desks now) {
    desks = now;
  }

  @Override
  public boolean relaysQueries() {
    return queries.relaysQueries();
  }

  @Override
  public int roomForUnproven() {
    return queries.roomForUnproven();
  }

  @Override
  public void relay(int group, Exchange exchange) {
    queries.relay(group, exchange);
  }

  @Override
  public boolean takesRequests() {
    return desks != null;
  }

  @Override
  public void request(Exchange exchange) {
    var now = desks;
    if (now == null || !room.tryAcquire()) {
      if (now != null) {
        now.here().counts().overloaded();
      }
      exchange.failed();
      return;
    }
    Thread.ofVirtual()
        .name("request")
        .start(() -> {
          try {
            answer(now, exchange);
          } finally {
            room.release();
          }
        });
  }

  private static void answer(Desks desks, Exchange exchange) {
    try {
      if (exchange.client().transport() == Transport.UDP) {
        var only = new OnlyAnswer();
        end(exchange, answer(desks, exchange, only), only);
      } else {
        end(exchange, answer(desks, exchange, exchange::send), null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      exchange.failed();
    } catch (RuntimeException | Error e) {
      LOG.warn("a request could not be answered", e);
      exchange.failed();
    }
  }

  private static End answer(Desks desks, Exchange exchange, XfrSink sink)
      throws InterruptedException {
    byte[] query = exchange.query();
    for (var node : desks.others().better(query)) {
      var end = OtherDesks.ask(node, query, exchange.client(), sink);
      if (end.isPresent()) {
        return end.get();
      }
    }
    return desks.here().answer(query, exchange.client(), sink);
  }

  private static void end(Exchange exchange, End end, @Nullable OnlyAnswer only) {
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
  private static final class OnlyAnswer implements XfrSink {
    private byte[] message = new byte[0];

    @Override
    public boolean send(byte[] only) {
      message = only;
      return true;
    }
  }
}
