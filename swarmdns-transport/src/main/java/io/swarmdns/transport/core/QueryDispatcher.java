package io.swarmdns.transport.core;

import io.netty.buffer.Unpooled;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Answers the batches of one place where queries come in: at once what the engine can answer. What
/// it cannot leaves the batch as an [DeferredQuery], whose messages come back here. Belongs to its
/// event loop; other threads only [#execute] something on it.
public final class QueryDispatcher {
  /// Longest question that is relayed: only padding makes one longer. Updates are as long as they
  /// come.
  private static final int QUERY_BYTES_MAX = 2_048;

  /// Messages and ends of exchanges taken before other sockets have their turn.
  private static final int TASKS_PER_RUN_MAX = 256;

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(QueryDispatcher.class));

  private final DnsEventLoop loop;
  private final Batch.Transport transport;
  private final IntFunction<ReturnPath> returnPaths;
  private final boolean relays;
  private final int answerBytesMax;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean runScheduled = new AtomicBoolean();

  /// To be flushed at the end of this turn.
  private final Set<ReturnPath> unflushed = new HashSet<>();

  /// For queries that come back without an answer, once there was one.
  private @Nullable StagedBatch fallbackBatch;

  /// @param returnPaths to the client of each query in the batch that was just answered
  /// @param answerBytesMax longest answer that can leave by them
  public QueryDispatcher(
      DnsEventLoop loop,
      Batch.Transport transport,
      IntFunction<ReturnPath> returnPaths,
      int answerBytesMax) {
    this.loop = loop;
    this.transport = transport;
    this.returnPaths = returnPaths;
    this.relays = loop.relay().relaysQueries();
    this.answerBytesMax = answerBytesMax;
  }

  /// Lets the engine answer, and hands on what it has left.
  public void answer(Batch batch) {
    if (relays) {
      batch.offer(Math.min(loop.relay().unverifiedCapacity(), loop.relayCapacity()));
    }
    if (loop.relay().acceptsRequests()) {
      batch.offerRequests();
    }
    loop.answer(batch);
    if (batch.relayed() > 0) {
      deferRelayed(batch);
    }
  }

  private void deferRelayed(Batch batch) {
    for (int slot = 0; slot < batch.size(); slot++) {
      int group = batch.relayedTo(slot);
      if (group != Batch.NOT_RELAYED) {
        var returnPath = returnPaths.apply(slot);
        var exchange = new DeferredQuery(this, returnPath, batch, slot);
        returnPath.onStart(exchange);
        loop.relayed(1);
        relay(group, exchange);
      }
    }
  }

  /// The event loop must outlive a relay that fails, as it does an engine.
  private void relay(int group, DeferredQuery exchange) {
    boolean isTooLong = group != Batch.REQUEST && exchange.query().length > QUERY_BYTES_MAX;
    if (loop.relayCapacity() < 0 || isTooLong) {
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
      LOG.warn("a query could not be relayed", e);
      exchange.failed();
    }
  }

  /// Has the event loop take the next step of an exchange, soon and in this order. Any thread may
  /// call it.
  void execute(Runnable step) {
    tasks.add(step);
    scheduleRun();
  }

  private void scheduleRun() {
    if (!runScheduled.getAndSet(true)) {
      try {
        loop.eventLoop().execute(this::runTasks);
      } catch (RejectedExecutionException _) {
        // The loop has ended, and its sockets with it.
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

  /// Writes a message, which leaves at the end of this turn. A step, as what follows.
  void write(ReturnPath to, byte[] message) {
    to.write(message);
    unflushed.add(to);
  }

  void answered(DeferredQuery exchange, byte[] message) {
    if (message.length > answerBytesMax) {
      failed(exchange);
    } else {
      write(exchange.returnPath(), message);
      ended(exchange, Counter.RELAY_ANSWERED);
    }
  }

  void failed(DeferredQuery exchange) {
    byte[] answer = answerLocally(exchange);
    if (answer.length > 0) {
      write(exchange.returnPath(), answer);
    }
    ended(exchange, Counter.RELAY_FAILED);
  }

  void ended(DeferredQuery exchange, Counter outcome) {
    loop.counters().add(outcome, 1);
    loop.relayed(-1);
    exchange.returnPath().onEnd(exchange);
    unflushed.add(exchange.returnPath());
  }

  /// What the engine says to a query that nobody else has answered.
  private byte[] answerLocally(DeferredQuery exchange) {
    if (fallbackBatch == null) {
      int area = StagedBatch.stride(MessageLimits.MESSAGE_BYTES_MAX);
      fallbackBatch = new StagedBatch(transport, 1, area, answerBytesMax);
    }
    fallbackBatch.clear();
    byte[] query = exchange.query();
    var client = exchange.client();
    var address = new ClientPrefix(client.high(), client.low());
    fallbackBatch.add(Unpooled.wrappedBuffer(query), 0, query.length, address, client.port());
    var batch = fallbackBatch.batch();
    batch.giveBack();
    loop.answer(batch);
    byte[] answer = new byte[batch.answerLength(0)];
    Memory.copyToArray(batch.answerAddress(0), answer, 0, answer.length);
    return answer;
  }
}
