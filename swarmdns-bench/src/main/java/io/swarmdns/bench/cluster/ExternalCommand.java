package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs external programs and waits for them to exit.
public final class ExternalCommand {
  private ExternalCommand() {}

  /// Runs the command in the given directory and returns its standard output and standard error.
  ///
  /// @throws IOException if the command cannot be started or fails; the message contains its output
  public static String run(Path directory, String... command)
      throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + " failed: " + output);
    }
    return output;
  }

  /// Runs the command in the current working directory.
  public static String run(String... command) throws IOException, InterruptedException {
    return run(Path.of("."), command);
  }

  /// Pins all current and future threads of a process to the given CPU cores.
  ///
  /// @param cores a list in `taskset` syntax, such as `0` or `0,1`
  public static void pin(long pid, String cores) throws IOException, InterruptedException {
    run("taskset", "-a", "-c", "-p", cores, "" + pid);
  }

  /// Sends a diagnostic command to a JVM with `jcmd`, and returns its output.
  ///
  /// @param command a command listed by `jcmd PID help`, followed by its arguments
  public static String jcmd(long pid, String... command) throws IOException, InterruptedException {
    var words = new ArrayList<String>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString());
    words.add("" + pid);
    words.addAll(List.of(command));
    return run(words.toArray(String[]::new));
  }
}
