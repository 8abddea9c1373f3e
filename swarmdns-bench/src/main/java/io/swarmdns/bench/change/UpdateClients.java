package io.swarmdns.bench.change;

import io.swarmdns.bench.cluster.ClosedLoop;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Update;

/// Clients that send dynamic updates (RFC 2136) for one zone to a server, over UDP and without
/// TSIG.
final class UpdateClients implements AutoCloseable {
  static final String ZONE = "commit.test.";

  /// The zone's contents before the first update.
  static final String ZONE_TEXT =
      """
      $ORIGIN %s
      @ 60 SOA ns1 hostmaster 1 14400 3600 1209600 300
      @ 60 NS ns1
      ns1 60 A 192.0.2.1
      """
          .formatted(ZONE);

  private static final int NAMES = 1_000;
  private static final int TTL_SECONDS = 60;
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int FIRST_TIMEOUT_MILLIS = 500;
  private static final int ANSWER_MAX = 512;

  private final InetSocketAddress server;
  private final List<DatagramSocket> sockets = new ArrayList<>();

  UpdateClients(InetSocketAddress server) {
    this.server = server;
  }

  /// Sends one update with a short timeout, to test whether the server has started.
  void first() throws IOException {
    edit(socket(FIRST_TIMEOUT_MILLIS), "first", 1);
  }

  private DatagramSocket socket(int timeoutMillis) throws IOException {
    var socket = new DatagramSocket();
    socket.connect(server);
    socket.setSoTimeout(timeoutMillis);
    sockets.add(socket);
    return socket;
  }

  ClosedLoop.Writer writer(int index) throws IOException {
    var socket = socket(TIMEOUT_MILLIS);
    return number -> {
      long startNanos = System.nanoTime();
      edit(socket, "w" + index + "-" + number % NAMES, number);
      return System.nanoTime() - startNanos;
    };
  }

  private void edit(DatagramSocket socket, String owner, int number) throws IOException {
    var zone = Name.fromString(ZONE);
    byte[] address = {10, (byte) (number >>> 16), (byte) (number >>> 8), (byte) number};
    var update = new Update(zone);
    update.replace(
        new ARecord(
            new Name(owner, zone), DClass.IN, TTL_SECONDS, InetAddress.getByAddress(address)));
    byte[] message = update.toWire();
    socket.send(new DatagramPacket(message, message.length));
    var answer = new DatagramPacket(new byte[ANSWER_MAX], ANSWER_MAX);
    do {
      socket.receive(answer);
      // Skip late responses to earlier updates, which have a different message ID.
    } while (!Arrays.equals(message, 0, 2, answer.getData(), 0, 2));
    int code = answer.getData()[3] & 15;
    if (code != 0) {
      throw new IOException("the server rejected the UPDATE with " + Rcode.string(code));
    }
  }

  @Override
  public void close() {
    sockets.forEach(DatagramSocket::close);
  }
}
