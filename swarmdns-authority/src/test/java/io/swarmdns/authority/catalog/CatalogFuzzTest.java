package io.swarmdns.authority.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.authority.catalog.CatalogContent.Broken;
import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the catalog zone reader. A catalog must either be reported as broken, or yield the same
/// members when it is read in full, read entry by entry, and written out and read again.
final class CatalogFuzzTest {
  private static final DomainName CATALOG = DomainName.parse("catalog.example");
  private static final NameHash HASHER = new NameHash(5);
  private static final int RECORDS_MAX = 100;

  private static final String[] OWNERS = {
    "version",
    "a.zones",
    "b.zones",
    "\\000\\255.zones",
    "zones",
    "@",
    "group.a.zones",
    "coo.a.zones",
    "group.b.zones",
    "coo.b.zones",
    "x.group.a.zones",
    "group.c.zones",
    "coo.\\000\\255.zones",
    "ext.a.zones",
    "version.zones",
    "a.version"
  };

  private static final String[] DATA = {
    "TXT \"2\"",
    "PTR one.example.",
    "PTR Two.Example.",
    "PTR .",
    "TXT \"x\" \"y\"",
    "TXT \"\"",
    "TXT \"\\195\\040\"",
    "TXT \"1\"",
    "A 192.0.2.1",
    "PTR \\000\\255.example.",
    "PTR catalog.example.",
    "TXT \"2\" \"\""
  };

  /// Seed inputs. Each pair of bytes selects the owner and the data of one record.
  static Stream<byte[]> catalogs() {
    return Stream.of(
        new byte[] {0, 0, 1, 1, 2, 2, 6, 4, 7, 2, 9, 1},
        new byte[] {0, 0, 3, 9, 12, 1, 10, 4, 11, 4, 13, 8},
        new byte[] {0, 0, 1, 1, 2, 1},
        new byte[] {0, 0, 1, 1, 1, 2},
        new byte[] {0, 7});
  }

  @MethodSource("catalogs")
  @FuzzTest
  void fullAndIncrementalReadsAgree(byte[] bytes) {
    var text = new StringBuilder("@ 0 SOA . . 1 3600 600 2147483646 0\n@ 0 NS invalid.\n");
    for (int at = 0; at + 1 < Math.min(bytes.length, 2 * RECORDS_MAX); at += 2) {
      text.append(OWNERS[(bytes[at] & 0xff) % OWNERS.length])
          .append(" 0 ")
          .append(DATA[(bytes[at + 1] & 0xff) % DATA.length])
          .append('\n');
    }
    var zone = load(text.toString());
    try {
      LinearCost.TEXT.check(
          text.toString().getBytes(StandardCharsets.UTF_8), () -> CatalogReader.read(zone));
      switch (CatalogReader.read(zone)) {
        case Broken(String reason) -> assertFalse(reason.isEmpty());
        case Valid(var members) -> {
          assertEquals(members, entryByEntry(zone, members));
          assertEquals(members, roundTrip(members));
        }
      }
    } finally {
      zone.release();
    }
  }

  private static Map<ZoneId, Member> entryByEntry(ZoneVersion zone, Map<ZoneId, Member> members) {
    var ids = members.values().stream().map(Member::id).collect(Collectors.toSet());
    return members(CatalogReader.read(zone, new OwnerLookup(HASHER), ids));
  }

  private static Map<ZoneId, Member> members(CatalogContent read) {
    return switch (read) {
      case Valid(var members) -> members;
      case Broken(String reason) -> throw new AssertionError("broken: " + reason);
    };
  }

  private static Map<ZoneId, Member> roundTrip(Map<ZoneId, Member> members) {
    var text = new StringBuilder(CatalogRecords.apex(1) + "version 0 TXT 2\n");
    for (var member : members.values()) {
      var entry = name(member.id()) + "zones." + CATALOG;
      text.append(entry).append(" 0 PTR ").append(member.zone().origin()).append('\n');
      member
          .newOwner()
          .ifPresent(heir ->
              text.append("coo." + entry).append(" 0 PTR ").append(heir.origin()).append('\n'));
      for (var group : member.groups()) {
        text.append("group." + entry).append(" 0 TXT \"").append(group).append("\"\n");
      }
    }
    var zone = load(text.toString());
    try {
      return members(CatalogReader.read(zone));
    } finally {
      zone.release();
    }
  }

  private static DomainName name(String label) {
    byte[] wire = (' ' + label + '\0').getBytes(StandardCharsets.ISO_8859_1);
    wire[0] = (byte) label.length();
    return DomainName.ofWire(wire, 0, wire.length);
  }

  private static ZoneVersion load(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    return new ZoneTextLoader(HASHER, InstantSource.system())
        .load(source, ZoneId.of(CATALOG), _ -> {})
        .version()
        .orElseThrow();
  }
}
