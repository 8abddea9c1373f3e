package io.swarmdns.server.dnstap;

import io.swarmdns.server.config.DnstapSection;
import io.swarmdns.server.dnstap.DnstapEncoder.Direction;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.MessageTap.Protocol;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.Query;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Encodes the messages of one event loop. While dnstap is off, a batch costs two field reads.
final class EventLoopTap implements MessageTap {
  private static final int FLAGS_OFFSET = 2;

  private final Map<Protocol, Integer> ports;
  private final AtomicLong dropped = new AtomicLong();
  private volatile @Nullable Target target;

  record Target(
      DnstapSection settings, DnstapEncoder encoder, FrameRing ring, LongSupplier epochNanos) {}

  EventLoopTap(Map<Protocol, Integer> ports) {
    this.ports = ports;
  }

  /// Null turns the tap off. May be called from any thread.
  void setTarget(@Nullable Target next) {
    target = next;
  }

  long dropped() {
    return dropped.get();
  }

  @Override
  public void received(Protocol protocol, Batch batch) {
    var to = target;
    if (to != null && to.settings.queries()) {
      capture(to, Direction.QUERY, protocol, batch);
    }
  }

  @Override
  public void answered(Protocol protocol, Batch batch) {
    var to = target;
    if (to != null && to.settings.responses()) {
      capture(to, Direction.RESPONSE, protocol, batch);
    }
  }

  private void capture(Target to, Direction direction, Protocol protocol, Batch batch) {
    long nowNanos = to.epochNanos.getAsLong();
    int port = ports.getOrDefault(protocol, 0);
    for (int slot = 0; slot < batch.size(); slot++) {
      long message =
          direction == Direction.QUERY ? batch.queryAddress(slot) : batch.answerAddress(slot);
      int length =
          direction == Direction.QUERY ? batch.queryLength(slot) : batch.answerLength(slot);
      if (length >= Query.HEADER_BYTES) {
        to.encoder.client(
            protocol, batch.clientHigh(slot), batch.clientLow(slot), batch.clientPort(slot));
        to.encoder.server(batch.localHigh(slot), batch.localLow(slot), port);
        int at =
            to.encoder.message(direction, nowNanos, Memory.getByte(message + FLAGS_OFFSET), length);
        Memory.copyToArray(message, to.encoder.bytes(), at, length);
        offer(to, at + length);
      }
    }
  }

  @Override
  public void answeredLater(Protocol protocol, ClientAddress client, byte[] response) {
    var to = target;
    if (to != null && to.settings.responses() && response.length >= Query.HEADER_BYTES) {
      to.encoder.client(protocol, client.high(), client.low(), client.port());
      to.encoder.server(client.localHigh(), client.localLow(), ports.getOrDefault(protocol, 0));
      int at =
          to.encoder.message(
              Direction.RESPONSE,
              to.epochNanos.getAsLong(),
              response[FLAGS_OFFSET],
              response.length);
      System.arraycopy(response, 0, to.encoder.bytes(), at, response.length);
      offer(to, at + response.length);
    }
  }

  private void offer(Target to, int length) {
    if (!to.ring.offer(to.encoder.bytes(), length)) {
      dropped.setRelease(dropped.getPlain() + 1);
    }
  }
}
