package io.swarmdns.bench.availability;

import io.swarmdns.bench.IoAction;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.xbill.DNS.Header;
import org.xbill.DNS.Opcode;

/// A UDP proxy that injects a fault just before it passes a client's first UPDATE to the server. A
/// program needs an unpredictable time to start, so a timer could not make its UPDATE meet the
/// fault. The proxy neither changes nor repeats a message.
final class FaultTrigger implements AutoCloseable {
  private static final int DATAGRAM_BYTES_MAX = 65_535;

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private final InetSocketAddress server;
  private final IoAction fault;
  private final AtomicInteger updates = new AtomicInteger();
  private final AtomicLong slowestNanos = new AtomicLong();
  private volatile boolean hasFired;

  private FaultTrigger(InetSocketAddress server, IoAction fault) throws IOException {
    this.server = server;
    this.fault = fault;
  }

  static FaultTrigger start(InetSocketAddress server, IoAction fault) throws IOException {
    var trigger = new FaultTrigger(server, fault);
    Thread.startVirtualThread(trigger::receive);
    return trigger;
  }

  InetSocketAddress address() {
    return new InetSocketAddress(socket.getLocalAddress(), socket.getLocalPort());
  }

  boolean hasFired() {
    return hasFired;
  }

  /// Returns the number of UPDATE messages, including the client's retries.
  int updates() {
    return updates.get();
  }

  /// Returns the longest time that the server has needed to respond to an UPDATE.
  long slowestMillis() {
    return slowestNanos.get() / 1_000_000;
  }

  private void receive() {
    try {
      while (true) {
        var request = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
        socket.receive(request);
        boolean isUpdate = new Header(request.getData()).getOpcode() == Opcode.UPDATE;
        if (isUpdate && updates.incrementAndGet() == 1) {
          fault.run();
          hasFired = true;
        }
        Thread.startVirtualThread(
            () -> forward(request, isUpdate ? slowestNanos : new AtomicLong()));
      }
    } catch (IOException | InterruptedException e) {
      report(e);
    }
  }

  /// @param maximumNanos is raised to the server's response time
  private void forward(DatagramPacket request, AtomicLong maximumNanos) {
    try (var upstream = new DatagramSocket()) {
      upstream.connect(server);
      upstream.setSoTimeout((int) FaultTimer.REQUEST_TIMEOUT.toMillis());
      long sentNanos = System.nanoTime();
      upstream.send(new DatagramPacket(request.getData(), request.getLength()));
      var response = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
      upstream.receive(response);
      maximumNanos.accumulateAndGet(System.nanoTime() - sentNanos, Math::max);
      response.setSocketAddress(request.getSocketAddress());
      socket.send(response);
    } catch (IOException e) {
      report(e);
    }
  }

  private void report(Exception failure) {
    if (!socket.isClosed()) {
      System.out.println("  cannot pass a request to " + server + ": " + ExceptionText.of(failure));
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
