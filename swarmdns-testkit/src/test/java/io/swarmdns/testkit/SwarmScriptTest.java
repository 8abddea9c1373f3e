package io.swarmdns.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

  /// The process repeats the launcher's `exec`, during which its command line is empty.
  @Test
  void aNodeCountsAsRunningWhileItExecutesAnotherProgram(@TempDir Path run) throws Exception {
    var script =
        """
        RUN=$1 INSTALL=unused
        . swarmdns-dist/src/libexec/demo-nodes.sh
        mkdir "$RUN/n1"
        echo 'sleep 0.005; exec sh "$0" "$@"' > "$RUN/launcher"
        sh "$RUN/launcher" run --config "$RUN/n1/swarmdns.yaml" &
        echo $! > "$RUN/n1/pid"
        until [ -n "$(running 1)" ]; do sleep 0.01; done
        for _ in {1..300}; do running 1 > /dev/null || echo 'exited too early'; done
        kill $!
        wait
        running 1 || echo exited
        """;

    var result =
        new Program("bash", "bash")
            .run(Path.of(".."), List.of("-c", script, "bash", run.toString()));

    assertEquals("exited\n", result.mustSucceed());
  }
}
