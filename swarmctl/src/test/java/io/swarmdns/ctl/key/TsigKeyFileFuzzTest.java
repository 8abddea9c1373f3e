package io.swarmdns.ctl.key;

import static io.swarmdns.testkit.cost.LargeInputs.text;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import io.swarmdns.proto.SharedKeyInfo;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.testkit.cost.LinearCost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the TSIG key file parser. Any input must yield keys or errors with line numbers, and each
/// parsed key must be read back unchanged from the BIND, Knot DNS, NSD and `dig` formats.
final class TsigKeyFileFuzzTest {
  private static final List<TsigKeyFormat> READABLE =
      List.of(TsigKeyFormat.bind, TsigKeyFormat.knot, TsigKeyFormat.nsd, TsigKeyFormat.dig);

  /// The cluster rejects all other algorithms.
  private static final Pattern ALGORITHM = Pattern.compile("(?i)hmac-sha\\d+");

  static Stream<byte[]> files() {
    var key =
        SharedKeyInfo.newBuilder()
            .setName("transfer.example.org.")
            .setAlgorithm("hmac-sha256")
            .setSecret(ByteString.copyFromUtf8("a secret of 24 bytes or so"))
            .build();
    var files = new ArrayList<>(READABLE.stream().map(format -> format.of(key)).toList());
    files.add(
        "// a\n/* b */ include \"c\"; options { allow-transfer { key \"x\"; }; };\n"
            + files.get(0));
    files.add("include: c\nserver:\n  listen: ::1@53\n" + files.get(1) + "\nacl:\n  - id: key\n");
    return files.stream().map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  static Stream<byte[]> largeFiles() {
    return Stream.of(
        text("\"", "\\\"", ""),
        text("", "key a {", ""),
        text("", "a:", "!"),
        text("key:\n id: " + "a".repeat(200_000), "\n secret: b", ""),
        text("key a { algorithm sha1; secret \"", "A ", "\"; };"),
        text("", "/* ", ""));
  }

  @MethodSource({"files", "largeFiles"})
  @FuzzTest
  void anyBytesAreReadOrReported(byte[] bytes) {
    LinearCost.TEXT.check(bytes, () -> TsigKeyFile.read(decode(bytes)));
    var file = TsigKeyFile.read(decode(bytes));
    for (var fault : file.errors()) {
      assertTrue(fault.line() > 0 && fault.line() <= bytes.length + 1);
      assertFalse(fault.message().isEmpty());
    }
    file.keys().stream()
        .filter(key -> ALGORITHM.matcher(key.algorithm()).matches())
        .forEach(TsigKeyFileFuzzTest::assertRoundTripsInEveryFormat);
  }

  private static void assertRoundTripsInEveryFormat(ParsedTsigKey key) {
    var request = key.request();
    var info =
        SharedKeyInfo.newBuilder()
            .setName(request.getName())
            .setAlgorithm(request.getAlgorithm())
            .setSecret(request.getSecret())
            .build();
    for (var format : READABLE) {
      var written = format.of(info);
      var read = TsigKeyFile.read(written);
      assertEquals(List.of(), read.errors(), written);
      assertEquals(1, read.keys().size(), written);
      assertEquals(request, read.keys().getFirst().request(), written);
    }
  }

  private static String decode(byte[] bytes) {
    return assertDoesNotThrow(() -> TextFiles.decode(bytes));
  }
}
