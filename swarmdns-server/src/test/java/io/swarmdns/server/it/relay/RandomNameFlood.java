package io.swarmdns.server.it.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Sends the same UDP queries for random names in one zone to several nodes, until it is closed.
/// The responses are not read.
final class RandomNameFlood implements AutoCloseable {
  private static final int QUERIES_PER_SECOND = 3_000;
  private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos() / QUERIES_PER_SECOND;

  /// After a pause, a larger burst would overflow the nodes' socket buffers.
  private static final long BACKLOG_NANOS_MAX = Duration.ofMillis(50).toNanos();

  private static final int LABEL_LENGTH = 12;

  private final List<DatagramChannel> sockets = new ArrayList<>();
  private final CompletableFuture<Void> sender;
  private volatile boolean isClosed;

  /// @param sources the source addresses, which share the rate
  RandomNameFlood(String zone, List<String> sources, List<InetSocketAddress> nodes, long seed)
      throws IOException {
    for (String source : sources) {
      sockets.add(DatagramChannel.open().bind(new InetSocketAddress(source, 0)));
    }
    var name = Name.fromString("x".repeat(LABEL_LENGTH) + "." + zone);
    byte[] query = Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
    sender =
        CompletableFuture.runAsync(
            () -> run(query, nodes, new Random(seed)), Thread.ofPlatform().name("flood")::start);
  }

  private void run(byte[] query, List<InetSocketAddress> nodes, Random random) {
    long dueNanos = System.nanoTime();
    while (!isClosed) {
      dueNanos = Math.max(dueNanos + INTERVAL_NANOS, System.nanoTime() - BACKLOG_NANOS_MAX);
      LockSupport.parkNanos(dueNanos - System.nanoTime());
      for (int i = 1; i <= LABEL_LENGTH; i++) {
        query[Header.LENGTH + i] = (byte) ('a' + random.nextInt(26));
      }
      var socket = sockets.get(random.nextInt(sockets.size()));
      for (var node : nodes) {
        try {
          socket.send(ByteBuffer.wrap(query), node);
        } catch (IOException e) {
          throw new AssertionError("cannot send the flood to " + node, e);
        }
      }
    }
  }

  /// Fails if the flood has ended early.
  @Override
  public void close() throws IOException {
    isClosed = true;
    try {
      sender.join();
    } finally {
      for (var socket : sockets) {
        socket.close();
      }
    }
  }
}
