package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A zone of ten thousand addresses. Each version changes a tenth of them, and each address says
/// which version it is from, so that half a version cannot pass for a whole one.
///
/// @param origin with the final dot
record VersionedZone(String origin) {
  private static final int NAMES = 10_000;
  private static final int PARTS = 10;
  private static final int TTL = 300;

  /// The version that gave a name the address which it has in the given one.
  private static int source(int version, int name) {
    return Math.max(0, version - Math.floorMod(version - name, PARTS));
  }

  private static String address(int version) {
    return "10.0." + version / 256 + "." + version % 256;
  }

  private String owner(int name) {
    return "n" + name + "." + origin;
  }

  /// A name that the version changes.
  String changed(int version) {
    return owner(version % PARTS);
  }

  /// What this name has since then.
  String changedTo(int version) {
    return address(version);
  }

  /// A zone file. Its serial is always 1.
  String text(int version) {
    return IntStream.range(0, NAMES)
        .mapToObj(name -> owner(name) + " A " + address(source(version, name)))
        .collect(
            Collectors.joining(
                "\n",
                """
                $TTL %1$d
                %2$s SOA ns.example.net. hostmaster.example.net. 1 7200 3600 1209600 300
                %2$s NS ns.example.net.
                """
                    .formatted(TTL, origin),
                "\n"));
  }

  /// What makes the version of the one before it.
  Update update(int version) throws IOException {
    var update = new Update(Name.fromString(origin));
    for (int name = version % PARTS; name < NAMES; name += PARTS) {
      update.replace(Name.fromString(owner(name)), Type.A, TTL, address(version));
    }
    return update;
  }

  /// Which version these records are. Fails if they are no whole one.
  int versionOf(List<Record> records) {
    int[] sources = new int[NAMES];
    Arrays.fill(sources, -1);
    for (var record : records) {
      if (record instanceof ARecord address) {
        byte[] bytes = address.getAddress().getAddress();
        int name = Integer.parseInt(address.getName().getLabelString(0).substring(1));
        assertEquals(-1, sources[name], () -> "a second address of " + address.getName());
        sources[name] = (bytes[2] & 0xff) * 256 + (bytes[3] & 0xff);
      }
    }
    int version = Arrays.stream(sources).max().orElseThrow();
    long others =
        IntStream.range(0, NAMES).filter(name -> sources[name] != source(version, name)).count();
    assertEquals(0, others, () -> origin + ": addresses that version " + version + " has not");
    return version;
  }
}
