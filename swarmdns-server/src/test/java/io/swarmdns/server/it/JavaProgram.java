package io.swarmdns.server.it;

import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Runs `swarmdnsd` or `swarmctl` as a separate process.
///
/// If the system property `swarmdns.install` names an unpacked archive, as in `scripts/test --all`,
/// the program starts through its launcher there, with the AOT cache. Otherwise it starts from the
/// class path of the tests, which needs no packaging but takes longer.
///
/// @param launcher the name of the program's script in `bin`
/// @param install the unpacked archive, or empty to use the class path
public record JavaProgram(String launcher, String mainClass, Optional<Path> install) {
  public static final Optional<Path> INSTALL =
      Optional.ofNullable(System.getProperty("swarmdns.install")).map(Path::of);

  public static final JavaProgram SWARMDNSD =
      new JavaProgram("swarmdnsd", "io.swarmdns.server.Main", INSTALL);
  public static final JavaProgram SWARMCTL =
      new JavaProgram("swarmctl", "io.swarmdns.ctl.Main", INSTALL);

  /// The passphrase of the identity files that the programs create.
  public static final String PASSPHRASE = "correct horse";

  /// A test that expects a command to time out passes a shorter `--timeout`.
  static final Map<String, String> ENVIRONMENT =
      Map.of("SWARMDNS_PASSPHRASE", PASSPHRASE, "SWARMCTL_TIMEOUT", Poll.TIMEOUT.toSeconds() + "s");

  /// Several nodes share the machine with the tests and live for seconds, so the optimizing
  /// compiler and a concurrent collector would cost more than they save. The nodes keep the thread
  /// priority of the tests, so that neither starves the other.
  private static final String JVM_OPTIONS =
      "-XX:-UseG1GC -XX:+UseSerialGC -Xms96m -Xmx256m -XX:TieredStopAtLevel=1"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining -XX:ArchiveRelocationMode=0"
          + " -XX:+UseTransparentHugePages -Xlog:pagesize=off -Dswarmdns.shared-jvm=true"
          + " -Dswarmdns.final-wait-millis=2000 -Dswarmdns.wan-heartbeat-millis=600";

  /// Longer than the timeout of `swarmctl`, which reports more about the cause.
  private static final Duration COMMAND_TIMEOUT = Poll.TIMEOUT.plusSeconds(30);

  /// The exit code of a command, and its combined standard output and standard error.
  public record Result(int code, String text) {
    /// Returns the output, or fails if the exit code is not 0.
    public String mustSucceed() {
      if (code != 0) {
        throw new AssertionError("exit code " + code + ":\n" + text);
      }
      return text;
    }
  }

  /// Returns the same program of another build.
  public JavaProgram from(Optional<Path> other) {
    return new JavaProgram(launcher, mainClass, other);
  }

  /// Starts the program.
  ///
  /// @param output the file to which standard output and standard error are appended
  /// @param environment variables in addition to [#ENVIRONMENT]
  Process start(Path output, List<String> arguments, Map<String, String> environment)
      throws IOException {
    var builder = builder(arguments);
    builder.environment().putAll(environment);
    return builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start();
  }

  /// Runs the program and waits for it to exit.
  public Result run(List<String> arguments) throws IOException, InterruptedException {
    return run(arguments, Map.of());
  }

  /// @param environment variables in addition to [#ENVIRONMENT]
  public Result run(List<String> arguments, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("swarm", ".txt");
    try {
      Process process = start(output, arguments, environment);
      if (!process.waitFor(COMMAND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly().waitFor();
        throw new AssertionError(
            "the command did not exit within "
                + COMMAND_TIMEOUT
                + ": "
                + arguments
                + "\n"
                + Files.readString(output));
      }
      return new Result(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    } finally {
      Files.deleteIfExists(output);
    }
  }

  private ProcessBuilder builder(List<String> arguments) {
    var builder = new ProcessBuilder(command(arguments)).redirectErrorStream(true);
    builder.environment().putAll(ENVIRONMENT);
    return builder;
  }

  /// The command line that starts the program.
  public List<String> command(List<String> arguments) {
    var command = new ArrayList<>(install.map(this::fromArchive).orElseGet(this::fromClassPath));
    command.addAll(arguments);
    return command;
  }

  private List<String> fromArchive(Path archive) {
    return List.of(
        "env",
        "SWARMDNS_JAVA_OPTS=" + JVM_OPTIONS,
        archive.resolve("bin").resolve(launcher).toString());
  }

  private List<String> fromClassPath() {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:-UsePerfData"));
    command.addAll(List.of(JVM_OPTIONS.split(" ")));
    command.addAll(List.of("-cp", classPath(), mainClass));
    return command;
  }

  /// Surefire passes a long class path in a manifest-only jar, and the real one in a property.
  public static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }
}
