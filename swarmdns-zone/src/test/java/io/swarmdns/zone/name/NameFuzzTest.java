package io.swarmdns.zone.name;

import static io.swarmdns.testkit.cost.LargeInputs.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the parsers for names in wire format and in text. Every accepted name must be valid and
/// must survive a round trip through text.
final class NameFuzzTest {
  private static final NameHash HASH = new NameHash(1);

  @FuzzTest
  void bytesAreANameOrNot(byte[] bytes) {
    try (var arena = Arena.ofConfined()) {
      var memory = arena.allocate(bytes.length + (long) Memory.SLACK_BYTES, 8);
      Memory.copyFromArray(bytes, 0, memory.address(), bytes.length);
      var name = new ParsedName(HASH);
      LinearCost.WIRE.check(bytes, () -> name.set(memory.address(), bytes.length));
      if (!name.set(memory.address(), bytes.length)) {
        return;
      }
      assertTrue(name.length() <= DomainName.LENGTH_MAX && name.length() <= bytes.length);
      var same = DomainName.ofWire(bytes, 0, name.length());
      assertEquals(name.labelCount(), same.labelCount());
      assertEquals(same, DomainName.parse(same.toString()));
    }
  }

  static Stream<byte[]> largeNames() {
    return Stream.of(text("", "a.", ""), text("", "\\", ""));
  }

  @MethodSource("largeNames")
  @FuzzTest
  void textIsANameOrIsRefused(byte[] bytes) {
    var text = new String(bytes, StandardCharsets.ISO_8859_1);
    LinearCost.TEXT.check(bytes, () -> DomainName.parse(text));
    DomainName name;
    try {
      name = DomainName.parse(text);
    } catch (IllegalArgumentException _) {
      return;
    }
    assertTrue(name.wireLength() <= DomainName.LENGTH_MAX);
    assertEquals(name, DomainName.parse(name.toString()));
  }
}
