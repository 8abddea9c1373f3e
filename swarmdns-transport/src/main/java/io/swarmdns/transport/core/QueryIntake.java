package io.swarmdns.transport.core;

import io.netty.buffer.Unpooled;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.system.RateLimitedLogger;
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
/// it cannot leaves the batch as an [Exchange], whose messages come back here. Belongs to its event
/// loop; other threads only [#run] something on it.
public final class QueryIntake {
  /// Longest question that is relayed: only padding makes one longer. Updates are as long as they
  /// come.
  private static final int QUESTION_BYTES_MAX = 2_048;

  /// Messages and ends of exchanges taken before other sockets have their turn.
  private static final int TURN_MAX = 256;

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(QueryIntake.class));

  private final ServingLoop loop;
  private final Batch.Transport transport;
  private final IntFunction<WayBack> waysBack;
  private final boolean relays;
  private final int answerBytesMax;
  private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean turnIsDue = new AtomicBoolean();

  /// To be flushed at the end of this turn.
  private final Set<WayBack> used = new HashSet<>();

  /// For queries that come back without an answer, once there was one.
  private @Nullable StagedBatch returned;

  /// @param waysBack to the client of each query in the batch that was just answered
  /// @param answerBytesMax longest answer that can leave by them
  public QueryIntake(
      ServingLoop loop,
      Batch.Transport transport,
      IntFunction<WayBack> waysBack,
      int answerBytesMax) {
    this.loop = loop;
    this.transport = transport;
    this.waysBack = waysBack;
    this.relays = loop.relay().relaysQueries();
    this.answerBytesMax = answerBytesMax;
  }

  /// Lets the engine answer, and hands on what it has left.
  public void answer(Batch batch) {
    if (relays) {
      batch.offer(Math.min(loop.relay().roomForUnproven(), loop.roomForRelayed()));
    }
    if (loop.relay().takesRequests()) {
      batch.offerRequests();
    }
    loop.answer(batch);
    if (batch.relayed() > 0) {
      handOn(batch);
    }
  }

  private void handOn(Batch batch) {
    for (int slot = 0; slot < batch.size(); slot++) {
      int group = batch.relayedTo(slot);
      if (group != Batch.NOT_RELAYED) {
        var wayBack = waysBack.apply(slot);
        var exchange = new Exchange(this, wayBack, batch, slot);
        wayBack.began(exchange);
        loop.relayed(1);
        relay(group, exchange);
      }
    }
  }

  /// The event loop must outlive a relay that fails, as it does an engine.
  private void relay(int group, Exchange exchange) {
    boolean isTooLong = group != Batch.REQUEST && exchange.query().length > QUESTION_BYTES_MAX;
    if (loop.roomForRelayed() < 0 || isTooLong) {
      loop.counters().add(Counter.RELAY_FULL, 1);
      exchange.failed();
      return;
    }
    try {
      if (group == Batch.REQUEST) {
        loop.relay().request(exchange);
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
  void run(Runnable step) {
    steps.add(step);
    askForTurn();
  }

  private void askForTurn() {
    if (!turnIsDue.getAndSet(true)) {
      try {
        loop.eventLoop().execute(this::takeTurn);
      } catch (RejectedExecutionException _) {
        // The loop has ended, and its sockets with it.
      }
    }
  }

  private void takeTurn() {
    turnIsDue.set(false);
    for (int i = 0; i < TURN_MAX; i++) {
      var step = steps.poll();
      if (step == null) {
        break;
      }
      step.run();
    }
    used.forEach(WayBack::flush);
    used.clear();
    if (!steps.isEmpty()) {
      askForTurn();
    }
  }

  /// Writes a message, which leaves at the end of this turn. A step, as what follows.
  void write(WayBack to, byte[] message) {
    to.write(message);
    used.add(to);
  }

  void answered(Exchange exchange, byte[] message) {
    if (message.length > answerBytesMax) {
      failed(exchange);
    } else {
      write(exchange.wayBack(), message);
      ended(exchange, Counter.RELAY_ANSWERED);
    }
  }

  void failed(Exchange exchange) {
    byte[] answer = answerHere(exchange);
    if (answer.length > 0) {
      write(exchange.wayBack(), answer);
    }
    ended(exchange, Counter.RELAY_FAILED);
  }

  void ended(Exchange exchange, Counter outcome) {
    loop.counters().add(outcome, 1);
    loop.relayed(-1);
    exchange.wayBack().ended(exchange);
    used.add(exchange.wayBack());
  }

  /// What the engine says to a query that nobody else has answered.
  private byte[] answerHere(Exchange exchange) {
    if (returned == null) {
      int area = StagedBatch.stride(MessageLimits.MESSAGE_BYTES_MAX);
      returned = new StagedBatch(transport, 1, area, answerBytesMax);
    }
    returned.clear();
    byte[] query = exchange.query();
    var client = exchange.client();
    var address = new ClientPrefix(client.high(), client.low());
    returned.add(Unpooled.wrappedBuffer(query), 0, query.length, address, client.port());
    var batch = returned.batch();
    batch.giveBack();
    loop.answer(batch);
    byte[] answer = new byte[batch.answerLength(0)];
    Memory.copyToArray(batch.answerAddress(0), answer, 0, answer.length);
    return answer;
  }
}
