package io.swarmdns.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SwarmScriptTest {
  /// The script gets an empty `PATH`, so it must stop before it runs any program.
  @ParameterizedTest
  @ValueSource(strings = {"Darwin", "MINGW64_NT-10.0-26100", "CYGWIN_NT-10.0"})
  void otherSystemsArePointedToCompose(String system) throws Exception {
    var script = "uname() { echo " + system + "; }; PATH=; . scripts/swarm up";

    var result = new Program("bash", "bash").run(Path.of(".."), List.of("-c", script));

    assertEquals(1, result.code(), result.text());
    assertTrue(result.text().contains("docker compose up"), result.text());
  }
}
