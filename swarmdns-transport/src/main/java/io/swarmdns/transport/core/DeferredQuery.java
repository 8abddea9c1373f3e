package io.swarmdns.transport.core;

import io.netty.buffer.Unpooled;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.routing.relay.RelayReply;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.usage.ResponseClass;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A query that the engine cannot answer immediately, such as a relayed query or a zone transfer.
/// This object is also used to send the response to the client later.
///
/// The handler must complete the query with one of these methods: [#answered] for a single
/// response, [#done] after sending several messages with [#send], [#unanswered], [#shed] or
/// [#failed]. These methods do not block and can be called from any thread. Only the first call has
/// an effect.
public final class DeferredQuery implements RelayReply {
  private final QueryDispatcher dispatcher;
  private final ReturnPath returnPath;
  private final byte[] query;
  private final ClientAddress client;
  private final String view;
  private final boolean hasCurrentView;
  private final long relayAccount;
  private final long nameKey;
  private final boolean hasLocalAnswer;
  private final boolean isProven;
  private final Consumer<ResponseClass> counter;

  /// The permit to send one message. It is released when the connection can accept the next
  /// message, or when the query is closed.
  private final Semaphore sendPermit = new Semaphore(1);

  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile boolean closed;

  /// Whether a message was written and its send permit has not been released yet. Accessed only by
  /// the event loop.
  private boolean awaitingPermit;

  DeferredQuery(
      QueryDispatcher dispatcher,
      ReturnPath returnPath,
      Batch batch,
      int slot,
      Consumer<ResponseClass> counter) {
    this.counter = counter;
    this.dispatcher = dispatcher;
    this.returnPath = returnPath;
    hasLocalAnswer = batch.hasLocalAnswer(slot);
    isProven = batch.isProven(slot);
    query = new byte[batch.queryLength(slot)];
    Memory.copyToArray(batch.queryAddress(slot), query, 0, query.length);
    client =
        new ClientAddress(
            batch.transport(),
            batch.clientHigh(slot),
            batch.clientLow(slot),
            batch.clientPort(slot),
            "",
            batch.localHigh(slot),
            batch.localLow(slot),
            dispatcher.responseOptions());
    relayAccount = batch.relayAccount(slot);
    nameKey = batch.nameKey(slot);
    view = batch.view(slot);
    hasCurrentView = batch.hasCurrentViews();
  }

  /// Returns the query in wire format. The caller must not modify the array.
  public byte[] query() {
    return query;
  }

  public ClientAddress client() {
    return client;
  }

  /// Returns the view of an unsigned query, or empty if this node's views may be outdated.
  public Optional<String> view() {
    return hasCurrentView ? Optional.of(view) : Optional.empty();
  }

  /// Returns whether the transport or a cookie proves the source address of a relayed query.
  public boolean isProven() {
    return isProven;
  }

  @Override
  public boolean hasLocalAnswer() {
    return hasLocalAnswer;
  }

  /// Sends one message of a multi-message response over TCP or TLS. Blocks until the previous
  /// message has been written and the connection's write buffer ([StreamOptions#writeBufferBytes])
  /// has space, so each deferred query holds at most one message beyond that buffer. Call this from
  /// a virtual thread, never from an event loop.
  ///
  /// @param message at most 65,535 bytes; the caller must not use the array afterwards
  /// @return false if the client has disconnected
  /// @throws IllegalStateException if the transport is UDP, which allows only one response; use
  ///   [#answered]
  public boolean send(byte[] message) throws InterruptedException {
    if (client.transport() == Batch.Transport.UDP) {
      throw new IllegalStateException("a multi-message response cannot be sent over UDP");
    }
    if (message.length > MessageLimits.MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a DNS message of " + message.length + " bytes exceeds the maximum size");
    }
    sendPermit.acquire();
    if (closed) {
      sendPermit.release();
      return false;
    }
    dispatcher.execute(() -> {
      awaitingPermit = true;
      dispatcher.write(this, message);
    });
    return true;
  }

  /// Completes the query by sending this message unchanged as the only response.
  public void answered(byte[] message) {
    end(() -> dispatcher.answered(this, message));
  }

  /// Completes the query with a peer's response, subject to this node's rate limits.
  @Override
  public void answered(byte[] message, RateAccount account) {
    end(() -> dispatcher.relayed(this, message, account));
  }

  /// Completes the query after all messages have been sent with [#send].
  public void done() {
    end(() -> dispatcher.ended(this, Counter.RELAY_ANSWERED));
  }

  /// Completes the query without a response, because none should be sent.
  @Override
  public void unanswered() {
    end(() -> {
      count(ResponseClass.DROPPED);
      dispatcher.ended(this, Counter.RELAY_UNANSWERED);
    });
  }

  /// Completes the query as failed. The local engine then responds, normally with an error.
  @Override
  public void failed() {
    end(() -> dispatcher.failed(this));
  }

  /// Completes the query with a truncated response, subject to this node's rate limits.
  @Override
  public void shed() {
    end(() -> dispatcher.shed(this));
  }

  private void end(Runnable last) {
    if (!ended.getAndSet(true)) {
      dispatcher.execute(last);
      abort();
    }
  }

  /// Makes any blocked or future call of [#send] return false.
  public void abort() {
    closed = true;
    sendPermit.release();
  }

  /// Lets [#send] continue, because the connection can accept another message. Must be called on
  /// the event loop's thread.
  public void releasePermit() {
    if (awaitingPermit) {
      awaitingPermit = false;
      sendPermit.release();
    }
  }

  /// Adds the query to the statistics.
  void count(ResponseClass response) {
    counter.accept(response);
  }

  ReturnPath returnPath() {
    return returnPath;
  }

  /// Makes this query the only one in a batch, for a second pass through the engine.
  Batch resumeIn(StagedBatch staged) {
    staged.clear();
    var address = new ClientPrefix(client.high(), client.low());
    var local = new ClientPrefix(client.localHigh(), client.localLow());
    staged.add(Unpooled.wrappedBuffer(query), 0, query.length, address, client.port(), local);
    staged.batch().resume(0, view, relayAccount, nameKey);
    return staged.batch();
  }
}
