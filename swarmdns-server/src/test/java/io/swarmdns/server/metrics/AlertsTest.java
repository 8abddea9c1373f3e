package io.swarmdns.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.peer.Program;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `promtool test rules` to check which alerts in `config/alerts.yaml` fire, and when, in
/// simulated failure scenarios.
@Tag("slow")
class AlertsTest {
  private static final Program TOOL = new Program("promtool", "prometheus");
  private static final String CASES = "alerts-test.yaml";

  @TempDir private Path directory;

  @Test
  void exactlyTheExpectedAlertsFire() throws Exception {
    TOOL.assumeInstalled();
    Files.copy(Path.of("..", "config", "alerts.yaml"), directory.resolve("alerts.yaml"));
    try (var cases = Objects.requireNonNull(AlertsTest.class.getResourceAsStream(CASES))) {
      Files.copy(cases, directory.resolve(CASES));
    }
    var testing =
        new ProcessBuilder(TOOL.path(), "test", "rules", CASES)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    var said = new String(testing.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, testing.waitFor(), said);
  }
}
