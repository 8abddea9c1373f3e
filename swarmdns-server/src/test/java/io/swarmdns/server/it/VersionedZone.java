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

/// A zone with 10,000 A records. Each version changes a tenth of them, and each address encodes the
/// version that set it, so that a partly applied version is detected.
///
/// @param origin the zone name, with a trailing dot
public record VersionedZone(String origin) {
  private static final int NAMES = 10_000;
  private static final int PARTS = 10;
  private static final int TTL = 300;

  /// Returns the latest version, up to the given one, that changed the name's address.
  private static int source(int version, int name) {
    return Math.max(0, version - Math.floorMod(version - name, PARTS));
  }

  private static String address(int version) {
    return "10.0." + version / 256 + "." + version % 256;
  }

  private String owner(int name) {
    return "n" + name + "." + origin;
  }

  /// Returns a name that the version changes.
  public String changed(int version) {
    return owner(version % PARTS);
  }

  /// Returns the address that the version assigns to the names that it changes.
  public String changedTo(int version) {
    return address(version);
  }

  /// Returns the version as a zone file. The serial is always 1.
  public String text(int version) {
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

  /// Returns the UPDATE that turns the previous version into this one.
  public Update update(int version) throws IOException {
    var update = new Update(Name.fromString(origin));
    for (int name = version % PARTS; name < NAMES; name += PARTS) {
      update.replace(Name.fromString(owner(name)), Type.A, TTL, address(version));
    }
    return update;
  }

  /// Returns the version that the records represent. Fails if they are not one complete version.
  public int versionOf(List<Record> records) {
    int[] sources = new int[NAMES];
    Arrays.fill(sources, -1);
    for (var record : records) {
      if (record instanceof ARecord address) {
        byte[] bytes = address.getAddress().getAddress();
        int name = Integer.parseInt(address.getName().getLabelString(0).substring(1));
        assertEquals(-1, sources[name], () -> address.getName() + " has more than one address");
        sources[name] = (bytes[2] & 0xff) * 256 + (bytes[3] & 0xff);
      }
    }
    int version = Arrays.stream(sources).max().orElseThrow();
    long others =
        IntStream.range(0, NAMES).filter(name -> sources[name] != source(version, name)).count();
    assertEquals(
        0, others, () -> origin + ": number of addresses that do not match version " + version);
    return version;
  }
}
