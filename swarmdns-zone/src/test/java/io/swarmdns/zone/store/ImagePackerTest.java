package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ImagePackerTest {
  private static final int A = 1;
  private static final NameHash HASHER = new NameHash(1);

  /// Builds a zone with `names` names below its apex.
  private static ZoneVersion zone(int number, int names) {
    var origin = DomainName.parse("z" + number + ".test.");
    try (var builder = new ZoneBuilder(ZoneId.of(origin), HASHER)) {
      for (int i = 0; i < names; i++) {
        byte[] owner = DomainName.parse("n" + i + "." + origin).wire();
        byte[] address = {10, (byte) (number >> 8), (byte) number, (byte) i};
        builder.record(owner, owner.length, A, 300, address, 0, address.length, 0);
      }
      return builder.build();
    }
  }

  @Test
  void packedZonesAreUnchangedAndShareMemory() {
    long before = Region.bytesInUse();
    List<ZoneVersion> packed = new ArrayList<>();
    List<ZoneDigest> digests = new ArrayList<>();
    try (var packer = new ImagePacker()) {
      for (int i = 0; i < 5_000; i++) {
        var zone = zone(i, 3);
        digests.add(zone.digest());
        packed.add(packer.pack(zone));
      }
    }
    long bytes = packed.stream().mapToLong(ZoneVersion::imageLength).sum();
    long blocks = (Region.bytesInUse() - before) / Region.LARGE_BYTES;
    assertTrue(
        blocks <= bytes / Region.LARGE_BYTES + 2, blocks + " huge pages for " + bytes + " bytes");
    var lookup = new OwnerLookup(HASHER);
    for (int i = 0; i < packed.size(); i++) {
      assertEquals(digests.get(i), packed.get(i).digest());
      long node = lookup.find(packed.get(i), DomainName.parse("n2.z" + i + ".test."));
      assertEquals(
          "n2.z" + i + ".test.", NodeNames.absolute(node, packed.get(i).origin()).toString());
    }
    packed.forEach(ZoneVersion::release);
    assertEquals(before, Region.bytesInUse());
  }

  /// Zones are reloaded one at a time, and each version may remain in memory for years.
  @Test
  void aSingleZoneUsesLittleMemory() {
    long before = Region.bytesInUse();
    ZoneVersion packed;
    try (var packer = new ImagePacker()) {
      packed = packer.pack(zone(1, 3));
    }
    long bytes = Region.bytesInUse() - before;
    assertTrue(bytes < 5_000, bytes + " bytes");
    packed.release();
    assertEquals(before, Region.bytesInUse());
  }

  @Test
  void aLargeZoneKeepsItsOwnMemory() {
    try (var packer = new ImagePacker()) {
      var zone = zone(1, 20_000);
      var kept = packer.pack(zone);
      assertSame(zone, kept);
      kept.release();
    }
  }
}
