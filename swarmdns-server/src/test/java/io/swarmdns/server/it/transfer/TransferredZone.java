package io.swarmdns.server.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.VersionedZone;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Tracks the versions of a zone on several servers and checks that they are consistent.
/// Thread-safe.
final class TransferredZone {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  final VersionedZone content;
  private final TSIG key;
  private final Map<Long, Integer> versions = new HashMap<>();
  private final Map<InetSocketAddress, Integer> seen = new HashMap<>();

  TransferredZone(VersionedZone content, TSIG key) {
    this.content = content;
    this.key = key;
  }

  /// Returns whether the server has the given version. Fails if the server returns an incomplete
  /// version, a version that differs from another server's at the same serial, or an older version
  /// than before.
  boolean hasVersion(InetSocketAddress server, int version) throws IOException {
    try {
      var transfer =
          ZoneTransferIn.newAXFR(
              Name.fromString(content.origin()),
              server.getAddress().getHostAddress(),
              server.getPort(),
              key);
      transfer.setTimeout(TIMEOUT);
      transfer.run();
      return check(server, transfer.getAXFR()) == version;
    } catch (IOException | ZoneTransferException e) {
      return false; // the server is starting or has stopped
    }
  }

  private synchronized int check(InetSocketAddress server, List<Record> records) {
    int version = content.versionOf(records);
    long serial = ((SOARecord) records.getFirst()).getSerial();
    int known = versions.computeIfAbsent(serial, _ -> version);
    assertEquals(known, version, () -> content.origin() + " with serial " + serial);
    int before = seen.getOrDefault(server, 0);
    assertTrue(version >= before, () -> server + ": " + version + " after " + before);
    seen.put(server, version);
    return version;
  }
}
