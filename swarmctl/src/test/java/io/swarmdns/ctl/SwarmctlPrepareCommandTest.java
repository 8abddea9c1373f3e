package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SwarmctlPrepareCommandTest {
  @TempDir Path directory;

  /// An installation continues without the AOT cache if the training fails.
  @Test
  void everyTrainingCommandSucceeds() {
    var run = new Cli(directory).run("prepare");
    assertEquals(0, run.code(), run.err());
  }
}
