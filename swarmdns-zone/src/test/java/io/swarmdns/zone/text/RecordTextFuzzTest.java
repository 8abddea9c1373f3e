package io.swarmdns.zone.text;

import static io.swarmdns.testkit.cost.LargeInputs.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.name.DomainName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the parsers for client input. Every input must be either parsed or rejected, and parsed
/// data must survive a round trip through text.
final class RecordTextFuzzTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final RecordText PARSER = new RecordText();

  /// Repeats each unit as the data of every record type.
  private static Stream<byte[]> ofAllTypes(String... units) {
    return Arrays.stream(RecordTable.ALL)
        .map(form -> "" + (char) (form.type() >> 8) + (char) (form.type() & 0xff))
        .flatMap(
            type -> Arrays.stream(units).map(unit -> Arrays.copyOf(text(type, unit, ""), 60_000)));
  }

  static Stream<byte[]> largeTexts() {
    return ofAllTypes("1", "1 ");
  }

  /// The units are full bitmaps, compression pointers, and empty names or strings.
  static Stream<byte[]> largeData() {
    return ofAllTypes("\u00ff", "\u00c0\0", "\0");
  }

  /// The first two bytes are the record type, and the rest is the text.
  @MethodSource("largeTexts")
  @FuzzTest
  void anyTextIsReadOrRefused(byte[] bytes) throws TextRefused {
    int type = type(bytes);
    var text = new String(rest(bytes), StandardCharsets.UTF_8);
    LinearCost.TEXT.check(bytes, () -> PARSER.parse(type, text, ORIGIN));
    byte[] data;
    try {
      data = PARSER.parse(type, text, ORIGIN);
    } catch (TextRefused e) {
      return;
    }
    assertArrayEquals(data, PARSER.parse(type, RdataText.of(type, data), ORIGIN));
  }

  /// The first two bytes are the record type, and the rest is the record data.
  @MethodSource("largeData")
  @FuzzTest
  void anyBytesAreWrittenOnOneLine(byte[] bytes) {
    LinearCost.TEXT.check(bytes, () -> RdataText.of(type(bytes), rest(bytes)));
    var text = RdataText.of(type(bytes), rest(bytes));
    assertEquals(0, text.chars().filter(c -> c < ' ' || c >= 127).count());
  }

  @FuzzTest
  void anyNameIsReadOrRefused(byte[] bytes) throws TextRefused {
    var text = new String(bytes, StandardCharsets.UTF_8);
    LinearCost.TEXT.check(bytes, () -> OwnerText.parse(text, ORIGIN));
    DomainName name;
    try {
      name = OwnerText.parse(text, ORIGIN);
    } catch (TextRefused e) {
      return;
    }
    assertEquals(name, OwnerText.parse(name.toString(), ORIGIN));
  }

  private static int type(byte[] bytes) {
    return bytes.length < 2 ? 1 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
  }

  private static byte[] rest(byte[] bytes) {
    return bytes.length < 2 ? bytes : Arrays.copyOfRange(bytes, 2, bytes.length);
  }
}
