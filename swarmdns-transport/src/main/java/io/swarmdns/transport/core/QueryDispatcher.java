package io.swarmdns.transport.core;

import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.ResponseOptions;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.usage.ResponseClass;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Passes the query batches of one UDP socket or stream service to the engine. A query that the
/// engine cannot answer immediately becomes a [DeferredQuery], whose responses are later written
/// through this class. Confined to its event loop; only [#execute] is safe to call from other
/// threads.
public final class QueryDispatcher {
  /// The size of the largest query that is relayed. An ordinary query exceeds this size only if it
  /// has EDNS padding. The limit does not apply to requests such as UPDATE.
  private static final int QUERY_BYTES_MAX = 2_048;

  /// The maximum number of queued tasks (writes and completions of deferred queries) to run before
  /// yielding to other sockets.
  private static final int TASKS_PER_RUN_MAX = 256;

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(QueryDispatcher.class));

  private final DnsEventLoop loop;
  private final Batch.Transport transport;
  private final MessageTap.Protocol protocol;
  private final IntFunction<ReturnPath> returnPaths;
  private final boolean relays;
  private final int answerBytesMax;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean runScheduled = new AtomicBoolean();

  /// The return paths to flush at the end of the current run of tasks.
  private final Set<ReturnPath> unflushed = new HashSet<>();

  /// The batch in which the local engine completes a relayed query. Allocated on first use.
  private @Nullable StagedBatch fallbackBatch;

  /// @param returnPaths maps a slot of the current batch to the return path to its client
  /// @param answerBytesMax the size of the largest response that the return paths can send
  public QueryDispatcher(
      DnsEventLoop loop,
      Batch.Transport transport,
      MessageTap.Protocol protocol,
      IntFunction<ReturnPath> returnPaths,
      int answerBytesMax) {
    this.loop = loop;
    this.transport = transport;
    this.protocol = protocol;
    this.returnPaths = returnPaths;
    this.relays = loop.relay().relaysQueries();
    this.answerBytesMax = answerBytesMax;
  }

  /// Lets the engine answer the batch, and passes the queries that it defers to the [Relay].
  public void answer(Batch batch) {
    if (relays) {
      batch.offer(Math.min(loop.relay().unverifiedCapacity(), loop.relayCapacity()));
    }
    if (loop.relay().acceptsRequests()) {
      batch.offerRequests();
    }
    loop.tap().received(protocol, batch);
    loop.answer(batch);
    loop.tap().answered(protocol, batch);
    if (batch.relayed() > 0) {
      deferRelayed(batch);
    }
  }

  private void deferRelayed(Batch batch) {
    for (int slot = 0; slot < batch.size(); slot++) {
      int group = batch.relayedTo(slot);
      if (group != Batch.NOT_RELAYED) {
        var returnPath = returnPaths.apply(slot);
        var exchange =
            new DeferredQuery(this, returnPath, batch, slot, loop.relayCounter(batch, slot));
        returnPath.onStart(exchange);
        loop.relayed(1);
        relay(group, exchange);
      }
    }
  }

  /// Passes a deferred query to the [Relay]. Catches all exceptions, because the event loop must
  /// survive a failure of the relay.
  private void relay(int group, DeferredQuery exchange) {
    // The request handler has its own limits, and its own response to overload.
    boolean exceedsLimit = loop.relayCapacity() < 0 || exchange.query().length > QUERY_BYTES_MAX;
    if (group != Batch.REQUEST && exceedsLimit) {
      loop.counters().add(Counter.RELAY_FULL, 1);
      exchange.failed();
      return;
    }
    try {
      if (group == Batch.REQUEST) {
        loop.relay().handleRequest(exchange);
      } else {
        loop.relay().relay(group, exchange);
      }
    } catch (RuntimeException | Error e) {
      LOG.warn("cannot relay a query: internal error", e);
      exchange.failed();
    }
  }

  /// Queues a step of a deferred query to run on the event loop. Steps run in the order of
  /// submission. May be called from any thread.
  void execute(Runnable step) {
    tasks.add(step);
    scheduleRun();
  }

  private void scheduleRun() {
    if (!runScheduled.getAndSet(true)) {
      try {
        loop.eventLoop().execute(this::runTasks);
      } catch (RejectedExecutionException _) {
        // The event loop has terminated, so no response can be sent.
      }
    }
  }

  private void runTasks() {
    runScheduled.set(false);
    for (int i = 0; i < TASKS_PER_RUN_MAX; i++) {
      var step = tasks.poll();
      if (step == null) {
        break;
      }
      step.run();
    }
    unflushed.forEach(ReturnPath::flush);
    unflushed.clear();
    if (!tasks.isEmpty()) {
      scheduleRun();
    }
  }

  /// Writes a message, which is flushed at the end of the current run of tasks. This method and the
  /// following ones must run on the event loop, through [#execute].
  void write(DeferredQuery exchange, byte[] message) {
    loop.tap().answeredLater(protocol, exchange.client(), message);
    var to = exchange.returnPath();
    to.write(message);
    unflushed.add(to);
  }

  void answered(DeferredQuery exchange, byte[] message) {
    if (message.length > answerBytesMax) {
      failed(exchange);
    } else {
      exchange.count(ResponseClass.of(message));
      write(exchange, message);
      ended(exchange, Counter.RELAY_ANSWERED);
    }
  }

  void relayed(DeferredQuery exchange, byte[] message, RateAccount account) {
    byte[] response = message;
    if (loop.hasRateLimits()) {
      var batch = resume(exchange);
      if (!loop.admitRelayed(batch, account)) {
        response = responseIn(batch);
      }
    }
    if (response.length > 0) {
      answered(exchange, response);
    } else {
      exchange.count(ResponseClass.DROPPED);
      ended(exchange, Counter.RELAY_UNANSWERED);
    }
  }

  void failed(DeferredQuery exchange) {
    var batch = resume(exchange);
    batch.giveBack();
    answerLocally(exchange, batch);
  }

  void shed(DeferredQuery exchange) {
    var batch = resume(exchange);
    batch.giveBackShed();
    answerLocally(exchange, batch);
  }

  /// Sends the local engine's response to a query that no other node has answered.
  private void answerLocally(DeferredQuery exchange, Batch batch) {
    loop.answer(batch);
    byte[] answer = responseIn(batch);
    if (answer.length > 0) {
      write(exchange, answer);
    }
    ended(exchange, Counter.RELAY_FAILED);
  }

  void ended(DeferredQuery exchange, Counter outcome) {
    loop.counters().add(outcome, 1);
    loop.relayed(-1);
    exchange.returnPath().onEnd(exchange);
    unflushed.add(exchange.returnPath());
  }

  private Batch resume(DeferredQuery exchange) {
    if (fallbackBatch == null) {
      int area = StagedBatch.stride(MessageLimits.MESSAGE_BYTES_MAX);
      fallbackBatch = new StagedBatch(transport, 1, area, answerBytesMax);
    }
    return exchange.resumeIn(fallbackBatch);
  }

  private static byte[] responseIn(Batch batch) {
    byte[] answer = new byte[batch.answerLength(0)];
    Memory.copyToArray(batch.answerAddress(0), answer, 0, answer.length);
    return answer;
  }

  Optional<ResponseOptions> responseOptions() {
    return loop.responseOptions();
  }
}
