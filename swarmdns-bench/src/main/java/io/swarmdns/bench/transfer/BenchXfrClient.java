package io.swarmdns.bench.transfer;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.testkit.wire.UdpClient;
import io.swarmdns.zone.name.DomainName;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/// A minimal client for transfer benchmarks. Requests AXFR and IXFR like a secondary server, and
/// sends NOTIFY like a primary server.
///
/// @param port the server's port at the loopback address
/// @param origin the zone's origin
record BenchXfrClient(int port, String origin) {
  private static final int IXFR = 251;
  private static final int AXFR = 252;
  private static final int NOTIFY_FLAGS = 4 << 11 | 1 << 10; // opcode 4 (NOTIFY) with the AA bit
  private static final int HEADER_BYTES = 12;
  private static final int SOA_NUMBERS_BYTES = 20;
  private static final int BUFFER_BYTES = 256 << 10;
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(200);
  private static final int TRIES = 20;
  private static final int POLL_MILLIS = 5;
  private static final int READ_TIMEOUT_MILLIS = 60_000;
  private static final long SERIAL_TIMEOUT_SECONDS = 120;

  /// Requests an AXFR and reads the whole response.
  ///
  /// @param records the number of records in the zone
  void axfr(int records) throws IOException {
    receive(new BenchQuery(origin, AXFR).message(), records + 1);
  }

  /// Requests an IXFR and reads the whole response.
  ///
  /// @param serial the serial that the client claims to have
  /// @param records the expected number of records in the response
  void ixfr(int serial, int records) throws IOException {
    byte[] question = new BenchQuery(origin, IXFR).message();
    // RFC 1995 §3: the authority section contains the SOA record of the client's version. MNAME and
    // RNAME are left empty here.
    int soa = 2 + 10 + 2 + SOA_NUMBERS_BYTES;
    receive(
        ByteBuffer.allocate(question.length + soa)
            .put(question)
            .putShort((short) (0xc000 | HEADER_BYTES))
            .putShort((short) BenchQuery.SOA)
            .putShort((short) 1)
            .putInt(0)
            .putShort((short) (2 + SOA_NUMBERS_BYTES))
            .putShort((short) 0)
            .putInt(serial)
            .putShort(8, (short) 1)
            .array(),
        records);
  }

  /// Sends the query over TCP and reads messages until the given number of records has arrived.
  private void receive(byte[] query, int records) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      var framed = ByteBuffer.allocate(2 + query.length).putShort((short) query.length).put(query);
      socket.getOutputStream().write(framed.array());
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      byte[] message = new byte[65_535];
      for (int left = records; left != 0; ) {
        int length = in.readUnsignedShort();
        in.readFully(message, 0, length);
        int here = ByteBuffer.wrap(message).getShort(6) & 0xffff;
        if (here == 0 || here > left) {
          throw new IOException(
              ("unexpected transfer message: it contains %d records"
                      + " while %d remain to be received, RCODE %d")
                  .formatted(here, left, message[3] & 15));
        }
        left -= here;
      }
    }
  }

  /// Sends a NOTIFY to the server and waits until the server serves the given serial.
  void notifyAndAwait(int serial) throws IOException, InterruptedException {
    byte[] notify = BenchQuery.soa(origin);
    ByteBuffer.wrap(notify).putShort(2, (short) NOTIFY_FLAGS);
    try (var client = client()) {
      if (client.query(notify).isEmpty()) {
        throw new IOException("the server on port " + port + " did not respond to NOTIFY");
      }
    }
    awaitSerial(serial);
  }

  /// Waits until the server serves the given serial.
  void awaitSerial(int serial) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    try (var client = client()) {
      while (serial(client).orElse(~serial) != serial) {
        if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(SERIAL_TIMEOUT_SECONDS)) {
          throw new IOException(
              "timed out waiting for the server on port " + port + " to serve serial " + serial);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  private UdpClient client() throws IOException {
    return new UdpClient(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ANSWER_TIMEOUT, TRIES);
  }

  /// Queries the zone's SOA serial. Returns empty if there is no response or no answer record.
  private OptionalInt serial(UdpClient client) throws IOException {
    var answer = client.query(BenchQuery.soa(origin));
    return answer.isEmpty() || answer.get()[7] == 0
        ? OptionalInt.empty()
        : OptionalInt.of(serial(ByteBuffer.wrap(answer.get())));
  }

  /// Extracts the serial from the first answer record. Assumes that its owner name is a compression
  /// pointer.
  private int serial(ByteBuffer answer) {
    int data = HEADER_BYTES + DomainName.parse(origin).wireLength() + 4 + 12;
    int length = answer.getShort(data - 2) & 0xffff;
    return answer.getInt(data + length - SOA_NUMBERS_BYTES);
  }
}
