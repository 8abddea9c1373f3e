package io.swarmdns.authority.xfrout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.zone.TestZone;
import io.swarmdns.testkit.zone.ZoneGenerator;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that an AXFR response, parsed by dnsjava, contains exactly the zone's records.
final class AxfrTest {
  private final NameHash hasher = new NameHash(7);
  private final ZoneTextLoader loader = new ZoneTextLoader(hasher, InstantSource.system());
  private final XfrTestClient client =
      new XfrTestClient(new XfrResponder(hasher, IxfrSource.NONE, ZoneVersion::expireSeconds));

  private ZoneVersion load(String origin, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    var problems = new ArrayList<Object>();
    var loaded = loader.load(source, ZoneId.ofOrigin(origin), problems::add);
    return loaded.version().orElseThrow(() -> new AssertionError(problems));
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 150);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anAxfrContainsTheWholeZone(long seed) throws Exception {
    for (TestZone zone :
        ZoneGenerator.family(seed, XfrTestClient.name(DomainName.parse("Top.test.")))) {
      var version = load(zone.origin().toString(), zone.text());
      int bytesMax = seed % 3 == 0 ? 65_535 : 4_096 + (int) seed;
      client.transfer(XfrTestClient.axfr(version.origin(), bytesMax), version);
      assertEquals(XfrTestClient.lines(zone.records()), client.applied(Set.of()), "seed " + seed);
      assertEquals(version.recordCount() + 1, client.records.size());
      version.release();
    }
  }

  /// Messages normally have up to 16 KiB, and are longer only if a larger RRset requires it.
  @ParameterizedTest
  @ValueSource(ints = {512, 5_000, 40_000, 65_535})
  void messagesAreAsLongAsAllowed(int bytesMax) throws Exception {
    var text = new StringBuilder("@ 60 SOA a b 1 2 3 4 5\n@ 60 NS a\n");
    for (int i = 0; i < 3_000; i++) {
      text.append("host").append(i % 1_500).append(" 60 A 192.0.").append(i >> 8);
      text.append('.').append(i & 255).append('\n');
      text.append("many 60 MX ").append(i % 1_500).append(" h").append(i % 1_500);
      text.append(".of.others.\n");
    }
    var version = load("example.", text.toString());
    client.transfer(XfrTestClient.axfr(version.origin(), bytesMax), version);
    assertEquals(version.recordCount() + 1, client.records.size());
    assertEquals(version.recordCount(), client.applied(Set.of()).size());
    int longest = client.messages.stream().mapToInt(message -> message.length).max().orElseThrow();
    assertTrue(longest > 0.9 * Math.min(bytesMax, 32_000), "longest " + longest);
    version.release();
  }

  @Test
  void aTransferStopsWhenTheClientDisconnects() throws Exception {
    var text = new StringBuilder("@ 60 SOA a b 1 2 3 4 5\n@ 60 NS a\n");
    for (int i = 0; i < 10_000; i++) {
      text.append("host").append(i).append(" 60 A 192.0.2.1\n");
    }
    var version = load("example.", text.toString());
    var sent =
        new XfrResponder(hasher, IxfrSource.NONE, ZoneVersion::expireSeconds)
            .send(XfrTestClient.axfr(version.origin(), 16_000), version, _ -> false);
    assertEquals(1, sent.messages());
    assertEquals(false, sent.complete());
    version.release();
  }
}
