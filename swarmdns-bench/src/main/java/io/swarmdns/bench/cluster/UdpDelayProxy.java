package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;

/// Forwards DNS queries over UDP after a delay, to simulate a distant server.
public final class UdpDelayProxy implements AutoCloseable {
  private static final int MESSAGE_BYTES_MAX = 4096;
  private static final int TIMEOUT_MILLIS = 1_000;

  private final DatagramSocket listener;
  private final InetSocketAddress target;
  private final Duration roundTrip;

  public UdpDelayProxy(InetSocketAddress address, InetSocketAddress target, Duration roundTrip)
      throws IOException {
    listener = new DatagramSocket(address);
    this.target = target;
    this.roundTrip = roundTrip;
    Thread.startVirtualThread(this::receive);
  }

  private void receive() {
    try {
      while (true) {
        var query = new DatagramPacket(new byte[MESSAGE_BYTES_MAX], MESSAGE_BYTES_MAX);
        listener.receive(query);
        Thread.startVirtualThread(() -> forward(query));
      }
    } catch (IOException _) {
      // The proxy has been closed.
    }
  }

  private void forward(DatagramPacket query) {
    try (var socket = new DatagramSocket()) {
      Thread.sleep(roundTrip);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.send(new DatagramPacket(query.getData(), query.getLength(), target));
      var response = new DatagramPacket(query.getData(), MESSAGE_BYTES_MAX);
      socket.receive(response);
      response.setSocketAddress(query.getSocketAddress());
      listener.send(response);
    } catch (IOException | InterruptedException _) {
      // The client counts the query as lost.
    }
  }

  @Override
  public void close() {
    listener.close();
  }
}
