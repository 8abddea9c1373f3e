package io.swarmdns.transport.core;

import io.netty.channel.IoEventLoop;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Responder;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/// One event loop with what belongs to it alone: its engine, its counters, and the number of its
/// queries that other nodes are asked to answer. Used on its own thread, except for [#eventLoop]
/// and [#counters].
public final class DnsEventLoop {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(DnsEventLoop.class));

  /// Queries that other nodes may be asked to answer at a time. Each takes less than a kilobyte,
  /// most of them much less.
  public static final int RELAYED_MAX = 8192;

  /// Connections that are served before datagrams have their turn.
  private static final int CONNECTIONS_PER_UDP_POLL = 32;

  private final IoEventLoop eventLoop;
  private final Responder responder;
  private final Relay relay;
  private final FrontendCounters counters = new FrontendCounters();

  private final List<Runnable> udpListeners = new ArrayList<>();

  private int relayed;
  private int connectionsServed;

  public DnsEventLoop(IoEventLoop eventLoop, Responder responder, Relay relay) {
    this.eventLoop = eventLoop;
    this.responder = responder;
    this.relay = relay;
  }

  public IoEventLoop eventLoop() {
    return eventLoop;
  }

  public FrontendCounters counters() {
    return counters;
  }

  Relay relay() {
    return relay;
  }

  /// Notes that so many more queries are being relayed, or fewer.
  void relayed(int more) {
    relayed += more;
  }

  /// How many more queries may be relayed; less than 0 when there are too many.
  int relayCapacity() {
    return RELAYED_MAX - relayed;
  }

  /// Adds a task that answers the datagrams waiting at a socket: see [#connectionServed].
  public void add(Runnable answerWaiting) {
    udpListeners.add(answerWaiting);
  }

  /// Notes that a connection was opened, read from or closed.
  ///
  /// An event loop goes through all sockets that are ready, however many. When thousands of
  /// connections come or go at once that takes it tens of milliseconds: datagrams, which are most
  /// of all queries, do not wait for the end of it.
  public void connectionServed() {
    if (++connectionsServed % CONNECTIONS_PER_UDP_POLL == 0) {
      for (int i = 0; i < udpListeners.size(); i++) {
        udpListeners.get(i).run();
      }
    }
  }

  /// Lets the engine answer. Should it fail, be it by an error, the whole batch stays without
  /// answers: the event loop must outlive every query, or its sockets swallow what comes.
  void answer(Batch batch) {
    try {
      responder.answer(batch);
    } catch (RuntimeException | Error e) {
      for (int slot = 0; slot < batch.size(); slot++) {
        batch.answerLength(slot, 0);
      }
      counters.add(Counter.ENGINE_FAILED, batch.size());
      LOG.warn("the engine failed; {} queries stay without answers", batch.size(), e);
    }
  }

  /// After the event loop has ended.
  public void closeEngine() {
    responder.close();
  }
}
