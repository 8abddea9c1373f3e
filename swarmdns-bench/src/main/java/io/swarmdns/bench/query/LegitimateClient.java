package io.swarmdns.bench.query;

import io.swarmdns.bench.servers.BenchServer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;

/// Sends legitimate queries during a flood. Each query gets one second and is never retransmitted,
/// but a truncated response is retried over TCP, as a resolver does.
///
/// @param tls if present, every tenth query uses a new TLS connection
public record LegitimateClient(
    InetAddress source, InetSocketAddress server, Optional<SSLContext> tls) {
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final int UDP_BYTES_MAX = 512;

  /// All sent queries, and the subset that was answered correctly and in time.
  public record Outcome(List<LegitimateQuery> sent, List<LegitimateQuery> answered) {
    public double goodPercent(LegitimateQuery.Kind kind) {
      return 100.0 * count(answered, kind) / count(sent, kind);
    }

    private static long count(List<LegitimateQuery> queries, LegitimateQuery.Kind kind) {
      return queries.stream().filter(query -> query.kind() == kind).count();
    }
  }

  /// Sends the queries at even intervals over the given time, and waits for the last response.
  public Outcome send(List<LegitimateQuery> queries, int seconds) throws InterruptedException {
    Queue<LegitimateQuery> answered = new ConcurrentLinkedQueue<>();
    long startNanos = System.nanoTime();
    try (var threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < queries.size(); i++) {
        long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(seconds) * i / queries.size();
        TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        int number = i;
        var query = queries.get(i);
        threads.execute(() -> {
          if (isAnswered(query, number)) {
            answered.add(query);
          }
        });
      }
    }
    return new Outcome(queries, List.copyOf(answered));
  }

  private boolean isAnswered(LegitimateQuery legitimate, int number) {
    byte[] query = legitimate.message();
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
      return legitimate.isAnsweredBy(response)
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
