package io.swarmdns.server.it.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/// A secondary server's copy of a zone. Transfers with dnsjava, and verifies the ZONEMD digests
/// with ldns, independently of the product's code.
final class ZonemdCopy {
  static final Program VERIFIER = new Program("ldns-verify-zone", "ldnsutils");

  private final TestNode node;
  private final Name origin;
  private final Path directory;
  private final Set<Record> records = new HashSet<>();

  ZonemdCopy(TestNode node, String zone, Path directory) throws Exception {
    this.node = node;
    this.directory = directory;
    origin = Name.fromString(zone, Name.root);
    records.addAll(run(ZoneTransferIn.newAXFR(origin, node.dns(), null)).getAXFR());
  }

  long serial() {
    return ((SOARecord) ofType(Type.SOA).getFirst()).getSerial();
  }

  List<Record> digests() {
    return ofType(Type.ZONEMD);
  }

  /// Requires that the zone has digests, and that each of them is correct.
  ZonemdCopy verify() throws Exception {
    assertFalse(digests().isEmpty(), () -> origin + " has no ZONEMD record");
    // The verifier is satisfied with one correct digest, so it gets one at a time.
    for (var digest : digests()) {
      var text = new StringBuilder(ofType(Type.SOA).getFirst() + "\n" + digest + "\n");
      for (var record : records) {
        if (!isAtApex(record, Type.SOA) && !isAtApex(record, Type.ZONEMD)) {
          text.append(record).append('\n');
        }
      }
      var file = Files.writeString(directory.resolve("copy.zone"), text);
      VERIFIER.run(directory, List.of("-Z", file.toString())).mustSucceed();
    }
    return this;
  }

  /// Applies an IXFR, and verifies each version in it. The result must equal an AXFR.
  void follow() throws Exception {
    var transfer = run(ZoneTransferIn.newIXFR(origin, serial(), false, node.dns(), null));
    assertTrue(transfer.isIXFR(), () -> "no differences since serial " + serial());
    for (var delta : transfer.getIXFR()) {
      delta.deletes.forEach(record -> assertTrue(records.remove(record), record::toString));
      records.addAll(delta.adds);
      verify();
    }
    assertEquals(new ZonemdCopy(node, origin.toString(), directory).records, records);
  }

  private List<Record> ofType(int type) {
    return records.stream().filter(record -> isAtApex(record, type)).toList();
  }

  private boolean isAtApex(Record record, int type) {
    return record.getType() == type && record.getName().equals(origin);
  }

  private static ZoneTransferIn run(ZoneTransferIn transfer) throws Exception {
    transfer.setTimeout(TestCluster.TIMEOUT);
    transfer.run();
    return transfer;
  }
}
