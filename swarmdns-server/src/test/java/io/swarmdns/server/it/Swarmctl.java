package io.swarmdns.server.it;

import io.swarmdns.ctl.Main;
import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.server.it.JavaProgram.Result;
import java.io.BufferedReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;

/// Runs `swarmctl` in the JVM of the test, which saves the start of a JVM for each command.
/// `LauncherIT` covers the program as a process.
public final class Swarmctl {
  /// Stands for the home, working and root directories, so that no command finds the developer's
  /// configuration or the socket of a node that the test did not start.
  private static final Path NOWHERE = Path.of("/nonexistent");

  private Swarmctl() {}

  public static Result run(List<String> arguments) {
    var text = new StringWriter();
    var output = Terminal.writer(text, false);
    var terminal =
        new Terminal(output, output, new BufferedReader(Reader.nullReader()), 0, false, false);
    var surroundings =
        new ProcessContext(terminal, JavaProgram.ENVIRONMENT, NOWHERE, NOWHERE, NOWHERE);
    int code = Main.run(surroundings, arguments.toArray(String[]::new));
    return new Result(code, text.toString());
  }
}
