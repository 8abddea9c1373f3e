package io.swarmdns.zone.canonical;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Verifies the examples of RFC 8976 appendix A, and checks the errors that are reported for
/// modified copies of them.
class ZonemdTest {
  private static final String APEX =
      """
      example. 86400 SOA ns1 admin 2018031900 1800 900 604800 86400
      example. 86400 NS ns1
      example. 86400 NS ns2
      """;

  private static final String SIMPLE_DIGEST =
      "c68090d90a7aed716bc459f9340e3d7c1370d4d24b7e2fc3"
          + "a1ddc0b9a87153b9a9713b3c9ae5cc27777f98b8e730044c";

  private static final String ADDRESSES =
      """
      ns1 3600 A 203.0.113.63
      ns2 3600 AAAA 2001:db8::63
      """;

  private static final String SIMPLE =
      APEX + "example. 86400 ZONEMD 2018031900 1 1 " + SIMPLE_DIGEST + "\n" + ADDRESSES;

  private static final String COMPLEX =
      APEX
          + """
          example. 86400 ZONEMD 2018031900 1 1 (
            a3b69bad980a3504e1cffcb0fd6397f93848071c93151f55
            2ae2f6b1711d4bd2d8b39808226d7b9db71e34b72077f8fe )
          ns1 3600 A 203.0.113.63
          NS2 3600 AAAA 2001:db8::63
          occluded.sub 7200 TXT "I'm occluded but must be digested"
          sub 7200 NS ns1
          duplicate 300 TXT "I must be digested just once"
          duplicate 300 TXT "I must be digested just once"
          UPPERCASE 3600 TXT "canonicalize uppercase owner names"
          * 777 PTR dont-forget-about-wildcards
          mail 3600 MX 20 MAIL1
          mail 3600 MX 10 Mail2.Example.
          sortme 3600 AAAA 2001:db8::5:61
          sortme 3600 AAAA 2001:db8::3:62
          sortme 3600 AAAA 2001:db8::4:63
          sortme 3600 AAAA 2001:db8::1:65
          sortme 3600 AAAA 2001:db8::2:64
          non-apex 900 ZONEMD 2018031900 1 1 (
            616c6c6f776564206275742069676e6f7265642e20616c6c
            6f776564206275742069676e6f7265642e20616c6c6f7765 )
          """;

  private static final String SEVERAL =
      APEX
          + """
          example. 86400 ZONEMD 2018031900 1 1 (
            62e6cf51b02e54b9b5f967d547ce43136792901f9f88e637
            493daaf401c92c279dd10f0edb1c56f8080211f8480ee306 )
          example. 86400 ZONEMD 2018031900 1 2 (
            08cfa1115c7b948c4163a901270395ea226a930cd2cbcf2fa9a5e6eb85f37c8a
            4e114d884e66f176eab121cb02db7d652e0cc4827e7a3204f166b47e5613fd27 )
          example. 86400 ZONEMD 2018031900 1 240 e2d523f654b9422a96c5a8f44607bbee
          example. 86400 ZONEMD 2018031900 241 1 e1846540e33a9e4189792d18d5d131f605fc283e
          ns1 3600 A 203.0.113.63
          ns2 86400 TXT "This example has multiple digests"
          NS2 3600 AAAA 2001:db8::63
          """;

  private final NameHash hasher = new NameHash(3);

  private ZoneVersion zone(String text) {
    var loaded =
        new ZoneTextLoader(hasher, InstantSource.system())
            .load(TextSource.of("text", text), ZoneId.ofOrigin("example."), _ -> {});
    return loaded.version().orElseThrow(() -> new AssertionError(loaded.problems().list()));
  }

  private String problem(String text) {
    var zone = zone(text);
    try {
      return ZonemdCheck.problem(zone, List.of()).orElse("");
    } finally {
      zone.release();
    }
  }

  @Test
  void theRfcExamplesVerify() {
    assertEquals("", problem(SIMPLE));
    assertEquals("", problem(COMPLEX));
    assertEquals("", problem(SEVERAL));
  }

  @Test
  void bothAlgorithmsAreVerified() {
    var other = SEVERAL.replace("62e6cf51", "72e6cf51");
    assertEquals("", problem(other), "the second digest still matches");
    var wrong = "the zone's content does not match its ZONEMD digest";
    assertEquals(wrong, problem(other.replace("08cfa111", "18cfa111")));
    assertEquals(
        "the ZONEMD record uses an unsupported scheme or hash algorithm",
        problem(SIMPLE.replace("ZONEMD 2018031900 1 1", "ZONEMD 2018031900 1 240")));
    assertEquals(wrong, problem(SIMPLE.replace("2001:db8::63", "2001:db8::64")));
  }

  @Test
  void unusableZonemdRecordsAreReported() {
    assertEquals("the zone has no ZONEMD record", problem(APEX + ADDRESSES));
    assertEquals(
        "the ZONEMD record has serial 2018031900, which differs from the SOA serial",
        problem(SIMPLE.replace("admin 2018031900", "admin 2018031901")));
    assertEquals(
        "the zone has several ZONEMD records with the same scheme and hash algorithm",
        problem(SIMPLE + "example. 86400 ZONEMD 2018031901 1 1 " + SIMPLE_DIGEST + "\n"));
    assertEquals(
        "the ZONEMD digest has the wrong length for its hash algorithm",
        problem(SIMPLE.replace("730044c", "7")));
  }

  /// The random changes add, delete and modify names, including the first and the last name.
  @Test
  void pendingChangesAreIncludedInTheDigest() {
    var random = new Random(5);
    for (int round = 0; round < 50; round++) {
      var before = zone(APEX + ADDRESSES + random(random));
      var after = zone(APEX.replace("900 1800", "901 1800") + ADDRESSES + random(random));
      var changes = ZoneDiff.between(before, after, 1_000).orElseThrow();
      for (var algorithm : ZonemdAlgorithm.values()) {
        assertArrayEquals(
            ZonemdDigest.after(after, List.of(), algorithm),
            ZonemdDigest.after(before, changes, algorithm),
            () ->
                HexFormat.of().formatHex(ZonemdDigest.after(after, List.of(), algorithm))
                    + changes);
      }
      before.release();
      after.release();
    }
  }

  private static String random(Random random) {
    var lines = new ArrayList<String>();
    for (char name = 'a'; name < 'h'; name++) {
      for (int i = random.nextInt(3); i > 0; i--) {
        lines.add(name + " 60 A 192.0.2." + random.nextInt(3));
        lines.add("x." + name + " 60 MX " + random.nextInt(3) + " Mail");
        lines.add(
            name + " 60 RRSIG A 13 2 60 20300101000000 20200101000000 " + i + " example. AAAA");
      }
    }
    return String.join("\n", lines) + "\n";
  }
}
