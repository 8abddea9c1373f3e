package io.swarmdns.bench.change;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;

/// A set of small zones (`s0.test`, `s1.test`, …) in one directory that are all rewritten together.
///
/// @param directory the directory of the zone files, which may also contain other zones
/// @param count the number of zones
record SmallZones(Path directory, int count) {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);
  private static final int ADDRESS_BYTES = 4;

  /// Writes all zone files.
  ///
  /// @param generation a number from 1 to 255, which becomes the SOA serial and the second octet of
  ///   every IP address
  void write(int generation) throws IOException {
    for (int i = 0; i < count; i++) {
      Path file = directory.resolve(origin(i) + "zone");
      Path unfinished = file.resolveSibling("." + file.getFileName());
      Files.writeString(unfinished, text(i, generation));
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /// Queries `www` in each zone.
  ///
  /// @throws IOException if any answer is missing or is not from the given generation
  void requireServed(int port, int generation) throws IOException {
    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (var client = new UdpClient(server, ANSWER_TIMEOUT, 3)) {
      for (int i = 0; i < count; i++) {
        var question = new BenchQuery("www." + origin(i), BenchQuery.A);
        byte[] answer = client.query(question.message()).orElse(new byte[ADDRESS_BYTES]);
        // Without EDNS, the response ends with the address.
        int from = answer.length - ADDRESS_BYTES;
        if (!Arrays.equals(
            address(i, generation), Arrays.copyOfRange(answer, from, from + ADDRESS_BYTES))) {
          throw new IOException(
              "zone "
                  + origin(i)
                  + " was reloaded, but the server does not answer with the new data");
        }
      }
    }
  }

  private static String origin(int i) {
    return "s" + i + ".test.";
  }

  private static byte[] address(int i, int generation) {
    return new byte[] {10, (byte) generation, (byte) (i >>> 8), (byte) i};
  }

  private static String text(int i, int generation) {
    String address = "10." + generation + "." + (i >>> 8 & 255) + "." + (i & 255);
    return """
    $ORIGIN %1$s
    $TTL 3600
    @ SOA ns1 hostmaster %2$d 14400 3600 1209600 300
    @ NS ns1
    @ NS ns2
    @ MX 10 mail
    ns1 A %3$s
    ns2 A %3$s
    mail A %3$s
    www A %3$s
    """
        .formatted(origin(i), generation, address);
  }
}
