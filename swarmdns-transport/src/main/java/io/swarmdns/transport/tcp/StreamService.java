package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.QueryDispatcher;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.core.StagedBatch;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.zone.answer.Batch;

/// What the connections of one event loop and protocol share: the batch that their queries are
/// answered in. Belongs to one event loop.
public final class StreamService {
  /// Pipelined queries answered together.
  static final int SLOTS = 16;

  public static final int LENGTH_BYTES = 2;

  // Room for one message of every length; short ones share it.
  private static final int QUERY_AREA_BYTES = StagedBatch.stride(MessageLimits.MESSAGE_BYTES_MAX);

  private final DnsEventLoop loop;
  private final StreamProtocol protocol;
  private final ConnectionTable connections;
  private final StreamOptions options;
  private final StagedBatch staged;
  private final QueryDispatcher dispatcher;

  /// Whose queries are in the batch.
  @SuppressWarnings("NullAway.Init") // loaded before it is answered
  private ReturnPath returnPath;

  public StreamService(
      DnsEventLoop loop,
      StreamProtocol protocol,
      ConnectionTable connections,
      StreamOptions options) {
    this.loop = loop;
    this.protocol = protocol;
    this.connections = connections;
    this.options = options;
    this.staged =
        new StagedBatch(
            protocol.transport, SLOTS, QUERY_AREA_BYTES, MessageLimits.MESSAGE_BYTES_MAX);
    this.dispatcher =
        new QueryDispatcher(
            loop, protocol.transport, _ -> returnPath, MessageLimits.MESSAGE_BYTES_MAX);
  }

  StreamOptions options() {
    return options;
  }

  StreamProtocol protocol() {
    return protocol;
  }

  public ConnectionTable connections() {
    return connections;
  }

  /// [DnsEventLoop#connectionServed].
  void connectionServed() {
    loop.connectionServed();
  }

  public void count(Counter counter) {
    loop.counters().add(counter, 1);
  }

  /// Moves whole messages from `in` to the batch until it is full, at most `limit`.
  ///
  /// @return how many, or -1 when after those moved there is what cannot be a message
  int load(ByteBuf in, long limit, StreamConnection connection) {
    returnPath = connection;
    staged.clear();
    Batch batch = staged.batch();
    while (batch.size() < limit && in.readableBytes() >= LENGTH_BYTES) {
      int length = in.getUnsignedShort(in.readerIndex());
      if (length < MessageLimits.MESSAGE_BYTES_MIN) {
        return -1;
      }
      if (in.readableBytes() < LENGTH_BYTES + length || !staged.fits(length)) {
        break;
      }
      staged.add(
          in, in.readerIndex() + LENGTH_BYTES, length, connection.client(), connection.port());
      in.skipBytes(LENGTH_BYTES + length);
    }
    return batch.size();
  }

  /// Takes a query that has a way back of its own, and comes without its length.
  public void load(ByteBuf query, ClientPrefix client, int port, ReturnPath wayBack) {
    returnPath = wayBack;
    staged.clear();
    staged.add(query, query.readerIndex(), query.readableBytes(), client, port);
  }

  /// How many queries are loaded.
  int loaded() {
    return staged.batch().size();
  }

  /// Answers the loaded queries into one buffer, which is empty when none has an answer yet.
  public ByteBuf answer(ByteBufAllocator allocator) {
    Batch batch = staged.batch();
    dispatcher.answer(batch);
    int bytes = 0;
    for (int slot = 0; slot < batch.size(); slot++) {
      int length = batch.answerLength(slot);
      bytes += length == 0 ? 0 : LENGTH_BYTES + length;
    }
    ByteBuf out = allocator.directBuffer(bytes);
    int answered = 0;
    for (int slot = 0; slot < batch.size(); slot++) {
      int length = batch.answerLength(slot);
      if (length > 0) {
        out.writeShort(length);
        staged.writeAnswer(slot, out);
        answered++;
      }
    }
    loop.counters().add(protocol.received, batch.size());
    loop.counters().add(protocol.answered, answered);
    return out;
  }
}
