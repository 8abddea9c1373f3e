package io.swarmdns.cluster.backup.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrillProcessTest {
  @Test
  void theReasonOmitsJvmMessagesAndTheStackTrace(@TempDir Path directory) throws IOException {
    var output =
        """
        Picked up JAVA_TOOL_OPTIONS: -Xss1m
        swarmdnsd: Java heap space
        java.lang.OutOfMemoryError: Java heap space
        \tat io.swarmdns.server.Main.main(Main.java:1)
        """;
    var errors = Files.writeString(directory.resolve("errors"), output);
    assertEquals("Java heap space", DrillProcess.failureReason(1, errors));
  }

  @Test
  void aKilledProcessIsReportedWithItsExitCode(@TempDir Path directory) throws IOException {
    assertEquals(
        "the drill process exited with code 137; see the node's log",
        DrillProcess.failureReason(137, Files.createFile(directory.resolve("errors"))));
  }
}
