package io.swarmdns.zone.text;

import static io.swarmdns.testkit.cost.LargeInputs.text;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LargeInputs;
import io.swarmdns.testkit.cost.LinearCost;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes the zone file reader. For any file content, the reader must produce a zone or report
/// problems, and must not throw an exception.
final class ZoneFileFuzzTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final NameHash HASH = new NameHash(1);
  private static final int PROBLEMS_MAX = 20;

  /// These directives repeat text, and have their own limits.
  private static final Pattern EXPANSION = Pattern.compile("(?i)\\$(GENERATE|INCLUDE)");

  static Stream<byte[]> largeFiles() {
    String start = "$TTL 1\n";
    String overrides =
        LargeInputs.collidingLabels()
            .map(label -> "; swarmdns: override " + label + " A\n")
            .collect(Collectors.joining());
    return Stream.of(
        text("", "(", ""),
        text("", "a,", ""),
        text("", " ", "!"),
        text("", "; ", "\n"),
        text("", "type ", "\n"),
        text(start + "a TXT (", "\n", ")\n"),
        text(start + "a TXT v=1", " ", ";a\n"),
        text(start, "a TXT v=1;\n", ""),
        text(start + "a", " A 192.0.2.1\n", ""),
        text(start + "a HTTPS 1 . dohpath=/", "{a}", "\n"),
        text(start + "a HTTPS 1 . alpn=", "a,", "\n"),
        text(start, "a NAPTR 1 1 u s !" + "[a]".repeat(80) + "!b! .\n", ""),
        overrides.getBytes(StandardCharsets.US_ASCII));
  }

  private static void checkCost(byte[] bytes, LinearCost.Parser parser) {
    if (!EXPANSION.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find()) {
      LinearCost.TEXT.check(bytes, parser);
    }
  }

  private static Problems read(Path directory, Path file) {
    var problems = new Problems(PROBLEMS_MAX);
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), HASH)) {
      new ZoneFileReader(directory).read(file, ORIGIN, builder, problems, _ -> {});
      builder.build().release();
    }
    return problems;
  }

  @MethodSource("largeFiles")
  @FuzzTest
  void anyBytesAreReadOrReported(byte[] bytes) throws IOException {
    Path directory = Files.createTempDirectory("fuzz");
    Path file = directory.resolve("zone");
    Files.write(file, bytes);
    Problems problems;
    try {
      checkCost(bytes, () -> read(directory, file));
      problems = read(directory, file);
    } finally {
      Files.delete(file);
      Files.delete(directory);
    }
    for (var problem : problems.list()) {
      assertTrue(!problem.toString().isEmpty());
    }
  }

  static Stream<byte[]> largeExports() {
    return Stream.of(
        text("; a.example.test. 1 IN URL a", " ", "a\n"), text("a 1 TXT ", "a ", ";\n"));
  }

  @MethodSource("largeExports")
  @FuzzTest
  void anyExportIsReadOrReported(byte[] bytes) throws Exception {
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    for (var dialect : ExportDialect.values()) {
      LinearCost.Parser parser =
          () -> {
            try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), HASH)) {
              ZoneExportReader.read(
                  source, dialect, List.of(), ORIGIN, builder, new Problems(PROBLEMS_MAX));
            }
          };
      checkCost(bytes, parser);
      parser.run();
    }
  }
}
