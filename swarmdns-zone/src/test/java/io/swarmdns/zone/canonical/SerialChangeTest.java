package io.swarmdns.zone.canonical;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SerialChangeTest {
  private static final DomainName ORIGIN = DomainName.parse("example.");
  private static final String SIGNATURE_OF_SOA =
      "0006" + "0d01" + "0000003c" + "0000000000000000" + "0000" + "00" + "99";

  private final NameHash hasher = new NameHash(3);

  private interface Use {
    void use(ZoneVersion zone) throws IOException;
  }

  private void withZone(int serial, boolean signed, Use use) throws IOException {
    ZoneVersion zone;
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      add(
          builder,
          "example.",
          RrType.SOA,
          "0000" + String.format("%08x", serial) + "00".repeat(16));
      add(builder, "example.", RrType.NS, "00");
      if (signed) {
        add(builder, "example.", RrType.RRSIG, SIGNATURE_OF_SOA);
      }
      add(builder, "www.example.", RrType.A, "0a000001");
      zone = builder.build();
    }
    try {
      use.use(zone);
    } finally {
      zone.release();
    }
  }

  private static void add(ZoneBuilder builder, String owner, int type, String hex) {
    byte[] name = DomainName.parse(owner).wire();
    byte[] data = HexFormat.of().parseHex(hex);
    builder.record(name, name.length, type, 60, data, 0, data.length, 1);
  }

  private static byte[] stream(ZoneVersion zone) throws IOException {
    var out = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(zone, out);
    return out.toByteArray();
  }

  @Test
  void theStreamIsThatOfTheZoneWithTheOtherSerial() throws IOException {
    withZone(
        7,
        false,
        before ->
            withZone(
                0xfffffff0,
                false,
                after -> {
                  byte[] bytes = stream(before);
                  var apex = StreamedApex.read(ByteBuffer.wrap(bytes)).orElseThrow();
                  assertFalse(apex.signed());
                  var change = new SerialChange(apex, VersionStamp.of(before), 0xfffffff0);
                  int middle = bytes.length - SerialChange.TRAILER_BYTES;
                  byte[] first = Arrays.copyOf(bytes, middle);
                  byte[] last = Arrays.copyOfRange(bytes, middle, bytes.length);
                  change.begin(first);
                  change.pass(ByteBuffer.wrap(first));
                  change.end(last);
                  System.arraycopy(first, 0, bytes, 0, middle);
                  System.arraycopy(last, 0, bytes, middle, last.length);
                  assertArrayEquals(stream(after), bytes);
                  assertEquals(VersionStamp.of(after), change.after());
                }));
  }

  @Test
  void moreBytesAreRequestedUntilTheApexIsComplete() throws IOException {
    withZone(
        7,
        true,
        zone -> {
          byte[] bytes = stream(zone);
          int needed = 0;
          while (StreamedApex.read(ByteBuffer.wrap(bytes, 0, needed)).equals(Optional.empty())) {
            needed++;
          }
          var apex = StreamedApex.read(ByteBuffer.wrap(bytes, 0, needed)).orElseThrow();
          assertTrue(apex.signed());
          assertTrue(apex.soa().isPresent());
          assertTrue(needed < bytes.length - SerialChange.TRAILER_BYTES);
        });
  }
}
