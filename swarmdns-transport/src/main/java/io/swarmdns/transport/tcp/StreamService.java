package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.QueryDispatcher;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.core.StagedBatch;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.zone.answer.Batch;
import org.jspecify.annotations.Nullable;

/// The state that the connections of one event loop and protocol share, including the batch in
/// which their queries are answered. Confined to one event loop.
public final class StreamService {
  /// The maximum number of pipelined queries that are answered in one batch.
  static final int SLOTS = 16;

  public static final int LENGTH_BYTES = 2;

  // Large enough for one message of maximum size, or for several smaller ones.
  private static final int QUERY_AREA_BYTES = StagedBatch.stride(MessageLimits.MESSAGE_BYTES_MAX);

  private final DnsEventLoop loop;
  private final StreamProtocol protocol;
  private final ConnectionTable connections;
  private final StreamOptions options;
  private final StagedBatch staged;
  private final QueryDispatcher dispatcher;

  /// The return path to the client whose queries are in the batch.
  @SuppressWarnings("NullAway.Init") // load() sets it before answer() reads it
  private ReturnPath returnPath;

  private @Nullable StreamService forUdpClients;

  public StreamService(
      DnsEventLoop loop,
      StreamProtocol protocol,
      ConnectionTable connections,
      StreamOptions options) {
    this(loop, protocol, protocol.transport, connections, options);
  }

  private StreamService(
      DnsEventLoop loop,
      StreamProtocol protocol,
      Batch.Transport transport,
      ConnectionTable connections,
      StreamOptions options) {
    this.loop = loop;
    this.protocol = protocol;
    this.connections = connections;
    this.options = options;
    this.staged =
        new StagedBatch(transport, SLOTS, QUERY_AREA_BYTES, MessageLimits.MESSAGE_BYTES_MAX);
    this.dispatcher =
        new QueryDispatcher(
            loop,
            transport,
            MessageTap.Protocol.valueOf(protocol.name()),
            _ -> returnPath,
            MessageLimits.MESSAGE_BYTES_MAX);
  }

  /// Returns the service for queries that a proxy received over UDP and forwards on a connection.
  /// The rate limits and size limits of UDP apply to these queries, and AXFR is rejected.
  StreamService forUdpClients() {
    if (forUdpClients == null) {
      forUdpClients = new StreamService(loop, protocol, Batch.Transport.UDP, connections, options);
    }
    return forUdpClients;
  }

  public DnsEventLoop loop() {
    return loop;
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

  /// See [DnsEventLoop#connectionServed].
  void connectionServed() {
    loop.connectionServed();
  }

  public void count(Counter counter) {
    loop.counters().add(counter, 1);
  }

  /// Moves complete messages from `in` to the batch, until the batch is full or holds `limit`
  /// messages.
  ///
  /// @return the number of messages moved, or -1 if they are followed by an invalid length prefix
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
          in,
          in.readerIndex() + LENGTH_BYTES,
          length,
          connection.client(),
          connection.port(),
          connection.local());
      in.skipBytes(LENGTH_BYTES + length);
    }
    return batch.size();
  }

  /// Loads a single query that has no length prefix and has its own return path, as in DNS over
  /// HTTPS.
  public void load(
      ByteBuf query, ClientPrefix client, int port, ClientPrefix local, ReturnPath wayBack) {
    returnPath = wayBack;
    staged.clear();
    staged.add(query, query.readerIndex(), query.readableBytes(), client, port, local);
  }

  /// Returns whether the responses of the last [#answer] may depend on the client.
  public boolean dependsOnClient() {
    return staged.batch().dependsOnClient();
  }

  /// Returns the number of queries in the batch.
  int loaded() {
    return staged.batch().size();
  }

  /// Answers the loaded queries. Returns one buffer with all length-prefixed responses, which is
  /// empty if no query has an immediate response.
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
