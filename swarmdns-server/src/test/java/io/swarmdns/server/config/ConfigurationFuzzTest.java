package io.swarmdns.server.config;

import static io.swarmdns.testkit.cost.LargeInputs.text;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.swarmdns.testkit.cost.LinearCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that any content of a configuration file is either accepted or rejected with a
/// [ConfigurationException].
final class ConfigurationFuzzTest {
  static Stream<byte[]> largeFiles() {
    return Stream.of(
        text("", "a", ": 1"),
        text("? ", "a", "\n: 1"),
        text("", "a:\n", ""),
        text("", "tls: {a}\n", ""),
        text("", "[", ""),
        text("listen: {addresses: [", "a,", "]}"),
        text("backup: {every: ", "1", "}"),
        text("backup: {vaults: 's3://a/", "a/", "'}"));
  }

  @MethodSource("largeFiles")
  @FuzzTest
  void anyBytesAreReadOrReported(byte[] bytes) throws IOException {
    Path file = Files.createTempFile("fuzz", ".yaml");
    try {
      Files.write(file, bytes);
      LinearCost.TEXT.check(bytes, () -> Configuration.read(file, Map.of()));
      Configuration.read(file, Map.of());
    } catch (ConfigurationException e) {
      assertFalse(e.toString().isEmpty());
    } finally {
      Files.delete(file);
    }
  }
}
