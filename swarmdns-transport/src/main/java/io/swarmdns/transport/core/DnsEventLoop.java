package io.swarmdns.transport.core;

import io.netty.channel.IoEventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.QueriesFailedException;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.usage.ResponseClass;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// One event loop and its private state: the query engine, the counters, and the number of queries
/// that are being relayed to other nodes. Confined to the loop's thread, except for [#eventLoop]
/// and [#counters].
public final class DnsEventLoop {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(DnsEventLoop.class));

  /// The maximum number of relayed queries in flight per event loop. Each uses less than a kilobyte
  /// of memory, and most use far less.
  public static final int RELAYED_MAX = 8192;

  /// The number of connection events (open, read or close) between two extra reads of the UDP
  /// sockets. See [#connectionServed].
  private static final int CONNECTIONS_PER_UDP_POLL = 32;

  private final IoEventLoop eventLoop;
  private final Responder responder;
  private final Relay relay;
  private final MessageTap tap;
  private final FrontendCounters counters = new FrontendCounters();

  private final List<Runnable> udpListeners = new ArrayList<>();

  private int relayed;
  private int connectionsServed;

  /// The settings from which [#responseOptions] was derived.
  private @Nullable ResponderSettings optionsSource;

  private Optional<ResponseOptions> responseOptions = Optional.empty();

  public DnsEventLoop(IoEventLoop eventLoop, Responder responder, Relay relay, MessageTap tap) {
    this.tap = tap;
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

  MessageTap tap() {
    return tap;
  }

  Relay relay() {
    return relay;
  }

  /// Adjusts the number of relayed queries in flight by `more`, which may be negative.
  void relayed(int more) {
    relayed += more;
  }

  /// Returns how many more queries may be relayed; negative if the limit is exceeded.
  int relayCapacity() {
    return RELAYED_MAX - relayed;
  }

  /// Registers a task that answers the datagrams queued at one UDP socket. See [#connectionServed].
  public void add(Runnable answerWaiting) {
    udpListeners.add(answerWaiting);
  }

  /// Counts one connection event (open, read or close), and answers the queued UDP queries after
  /// every 32nd event.
  ///
  /// An event loop processes all ready sockets before polling again, which takes tens of
  /// milliseconds when thousands of connections open or close at once. UDP carries most queries,
  /// and those queries should not wait that long.
  public void connectionServed() {
    if (++connectionsServed % CONNECTIONS_PER_UDP_POLL == 0) {
      for (int i = 0; i < udpListeners.size(); i++) {
        udpListeners.get(i).run();
      }
    }
  }

  /// Passes a batch to the query engine. If the engine throws, even an [Error], no query in the
  /// batch is answered. The event loop must survive any query, because otherwise its sockets would
  /// silently drop all traffic.
  void answer(Batch batch) {
    try {
      responder.answer(batch);
    } catch (QueriesFailedException e) {
      counters.add(Counter.ENGINE_FAILED, e.count());
      LOG.warn("internal error in the query engine; a query was not answered", e);
    } catch (RuntimeException | Error e) {
      for (int slot = 0; slot < batch.size(); slot++) {
        batch.answerLength(slot, 0);
      }
      counters.add(Counter.ENGINE_FAILED, batch.size());
      LOG.warn("internal error in the query engine; {} queries were not answered", batch.size(), e);
    }
  }

  /// See [Responder#admitHandshake].
  public boolean admitHandshake(ClientPrefix client) {
    return responder.admitHandshake(client.high(), client.low());
  }

  boolean hasRateLimits() {
    return responder.settings().limiting() != null;
  }

  /// See [Responder#admitRelayed].
  boolean admitRelayed(Batch batch, RateAccount account) {
    return responder.admitRelayed(
        batch, RelayedResponses.kind(account), account.getSkippedLabels());
  }

  /// Returns the settings that another node must apply to its response for a client of this node.
  Optional<ResponseOptions> responseOptions() {
    var settings = responder.settings();
    if (!Objects.equals(settings, optionsSource)) {
      optionsSource = settings;
      responseOptions = Optional.of(RelayedResponses.options(settings));
    }
    return responseOptions;
  }

  /// Returns the CPU time that the loop's thread has used, or -1 if it is unknown. Thread-safe.
  public long cpuNanos() {
    return ManagementFactory.getThreadMXBean()
        .getThreadCpuTime(((SingleThreadEventExecutor) eventLoop).threadProperties().id());
  }

  /// See [Responder#relayCounter].
  Consumer<ResponseClass> relayCounter(Batch batch, int slot) {
    return responder.relayCounter(batch, slot);
  }

  /// Closes the query engine. Call this after the event loop has terminated.
  public void closeEngine() {
    responder.close();
  }
}
