package io.swarmdns.bench.query;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.servers.BenchServer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/// Queries existing names during a flood. Each query gets one second and is never retransmitted,
/// but a truncated response is retried over TCP, as a resolver does.
///
/// @param tls if present, every tenth query uses a new TLS connection
record LegitimateClient(
    InetAddress source, InetSocketAddress server, BenchZone zone, Optional<SSLContext> tls) {
  private static final int PER_SECOND = 100;
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final int UDP_BYTES_MAX = 512;

  /// Returns the percentage of the queries that were answered in time.
  double goodPercent(int seconds) throws InterruptedException {
    var good = new AtomicInteger();
    int count = seconds * PER_SECOND;
    try (var threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < count; i++) {
        int number = i;
        threads.execute(() -> good.addAndGet(isAnswered(number) ? 1 : 0));
        Thread.sleep(1_000 / PER_SECOND);
      }
    }
    return 100.0 * good.get() / count;
  }

  private boolean isAnswered(int number) {
    byte[] query = new BenchQuery("h" + number + "." + zone.origin(), BenchQuery.A).message();
    long begun = System.nanoTime();
    try {
      var response =
          tls.isPresent() && number % 10 == 0
              ? overStream(
                  tls.get().getSocketFactory(), BenchServer.tlsPort(server.getPort()), query)
              : overUdp(query);
      if (response.getHeader().getFlag(Flags.TC)) {
        response = overStream(SocketFactory.getDefault(), server.getPort(), query);
      }
      return !response.getSection(Section.ANSWER).isEmpty()
          && System.nanoTime() - begun < TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    } catch (IOException _) {
      return false;
    }
  }

  private Message overUdp(byte[] query) throws IOException {
    try (var socket = new DatagramSocket(0, source)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.send(new DatagramPacket(query, query.length, server));
      byte[] response = new byte[UDP_BYTES_MAX];
      socket.receive(new DatagramPacket(response, response.length));
      return new Message(response);
    }
  }

  private Message overStream(SocketFactory sockets, int port, byte[] query) throws IOException {
    try (var socket = sockets.createSocket()) {
      socket.bind(new InetSocketAddress(source, 0));
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(server.getAddress(), port), TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 + query.length)
                  .putShort((short) query.length)
                  .put(query)
                  .array());
      var in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }
  }
}
