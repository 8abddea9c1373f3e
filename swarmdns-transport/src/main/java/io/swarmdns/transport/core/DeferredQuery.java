package io.swarmdns.transport.core;

import io.swarmdns.gossip.relay.RelayReply;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// A query that the engine does not answer at once, with its client, and all that the client gets
/// for it.
///
/// Whoever takes it ends it: with [#answered] when the answer is one message, with [#done] after
/// messages that were sent one by one, else with [#unanswered] or [#failed]. Any thread may do so,
/// and none has to wait; of several ends the first one counts.
public final class DeferredQuery implements RelayReply {
  private final QueryDispatcher dispatcher;
  private final ReturnPath returnPath;
  private final byte[] query;
  private final ClientAddress client;
  private final boolean hasLocalAnswer;

  /// Whether the next message may be sent, or there will never be one.
  private final Semaphore sendPermit = new Semaphore(1);

  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile boolean closed;

  /// Whether a message was written since there was room last. Of the event loop.
  private boolean awaitingPermit;

  DeferredQuery(QueryDispatcher dispatcher, ReturnPath returnPath, Batch batch, int slot) {
    this.dispatcher = dispatcher;
    this.returnPath = returnPath;
    hasLocalAnswer = batch.hasLocalAnswer(slot);
    query = new byte[batch.queryLength(slot)];
    Memory.copyToArray(batch.queryAddress(slot), query, 0, query.length);
    client =
        new ClientAddress(
            batch.transport(),
            batch.clientHigh(slot),
            batch.clientLow(slot),
            batch.clientPort(slot));
  }

  /// The message as it came; not to be changed.
  public byte[] query() {
    return query;
  }

  public ClientAddress client() {
    return client;
  }

  @Override
  public boolean hasLocalAnswer() {
    return hasLocalAnswer;
  }

  /// Sends one message of many, by TCP or TLS. Waits until the message before has been written and
  /// the client keeps up ([StreamOptions#writeBufferBytes]): beyond that, memory holds one message
  /// of each exchange. For virtual threads; an event loop must not wait.
  ///
  /// @param message at most 65,535 bytes, nobody else's from now on
  /// @return false when the client has gone, and nothing reaches it any more
  /// @throws IllegalStateException by UDP, where one message is all: see [#answered]
  public boolean send(byte[] message) throws InterruptedException {
    if (client.transport() == Batch.Transport.UDP) {
      throw new IllegalStateException("one of many messages cannot leave by UDP");
    }
    if (message.length > MessageLimits.MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException("a message of " + message.length + " bytes");
    }
    sendPermit.acquire();
    if (closed) {
      sendPermit.release();
      return false;
    }
    dispatcher.execute(() -> {
      awaitingPermit = true;
      dispatcher.write(returnPath, message);
    });
    return true;
  }

  /// The client gets this message as it is, and nothing more.
  @Override
  public void answered(byte[] message) {
    end(() -> dispatcher.answered(this, message));
  }

  /// The client has got everything by [#send].
  public void done() {
    end(() -> dispatcher.ended(this, Counter.RELAY_ANSWERED));
  }

  /// The client gets nothing, because nothing is due.
  @Override
  public void unanswered() {
    end(() -> dispatcher.ended(this, Counter.RELAY_UNANSWERED));
  }

  /// There is no answer: the client is told so.
  @Override
  public void failed() {
    end(() -> dispatcher.failed(this));
  }

  private void end(Runnable last) {
    if (!ended.getAndSet(true)) {
      dispatcher.execute(last);
      abort();
    }
  }

  /// Ends [#send], whoever waits there.
  public void abort() {
    closed = true;
    sendPermit.release();
  }

  /// The connection takes another message. On the event loop's thread, as what follows.
  public void releasePermit() {
    if (awaitingPermit) {
      awaitingPermit = false;
      sendPermit.release();
    }
  }

  ReturnPath returnPath() {
    return returnPath;
  }
}
