package io.swarmdns.server;

import io.swarmdns.server.it.JavaProgram.Result;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/// Runs a short command of `swarmdnsd`, such as `init` or `join`, in the JVM of the test.
public final class InProcessDaemonCommand {
  private InProcessDaemonCommand() {}

  public static Result run(List<String> arguments) {
    var text = new StringWriter();
    var output = new PrintWriter(text);
    int code =
        Main.commandLine().setOut(output).setErr(output).execute(arguments.toArray(String[]::new));
    return new Result(code, text.toString());
  }
}
