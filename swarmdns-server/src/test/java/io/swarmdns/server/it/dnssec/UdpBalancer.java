package io.swarmdns.server.it.dnssec;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Forwards a resolver's queries in turn to each server that is in service.
final class UdpBalancer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int DATAGRAM_BYTES = 4096;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final DatagramSocket listener = new DatagramSocket(0, InetAddress.getLoopbackAddress());

  /// @param inService a live list of at least one server
  UdpBalancer(List<InetSocketAddress> inService) throws IOException {
    var _ = threads.submit(() -> balance(inService));
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /// Runs until the socket is closed.
  private int balance(List<InetSocketAddress> inService) throws IOException {
    for (int count = 0; ; count++) {
      var query = new DatagramPacket(new byte[DATAGRAM_BYTES], DATAGRAM_BYTES);
      listener.receive(query);
      var servers = List.copyOf(inService);
      var server = servers.get(count % servers.size());
      var _ = threads.submit(() -> forward(query, server));
    }
  }

  private boolean forward(DatagramPacket query, InetSocketAddress server) throws IOException {
    try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
      socket.send(new DatagramPacket(query.getData(), query.getLength(), server));
      var response = new DatagramPacket(new byte[DATAGRAM_BYTES], DATAGRAM_BYTES);
      socket.receive(response);
      response.setSocketAddress(query.getSocketAddress());
      listener.send(response);
      return true;
    } catch (SocketTimeoutException _) {
      return false; // Unbound repeats the query.
    }
  }

  @Override
  public void close() {
    listener.close();
    threads.shutdownNow();
  }
}
