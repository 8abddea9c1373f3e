package io.swarmdns.testkit.peer;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// An external program that tests depend on.
///
/// @param name the file name of the executable
/// @param distribution the distribution that packages the program, such as conda-forge
/// @param packageName the package that provides the program
public record Program(String name, String distribution, String packageName) {
  public Program(String name, String debianPackage) {
    this(name, "Debian", debianPackage);
  }

  /// Searches for the executable on `PATH`, then in the `sbin` directories, which an ordinary
  /// user's `PATH` omits.
  public Optional<Path> find() {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.concat(
            Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/usr/local/sbin"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory).resolve(name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /// Returns a message that names the package to install, or empty if the program is installed.
  public Optional<String> missing() {
    return find().isPresent()
        ? Optional.empty()
        : Optional.of(
            name + " is not installed (" + distribution + " package " + packageName + ")");
  }

  /// Skips the calling test if the program is not installed. In CI the test fails instead.
  public void assumeInstalled() {
    missing().ifPresent(Assumptions::abort);
  }

  /// The exit code of a program, and its combined standard output and standard error.
  public record Result(int code, String text) {
    /// Returns the program's output.
    ///
    /// @throws IOException if the exit code is not 0
    public String mustSucceed() throws IOException {
      if (code != 0) {
        throw new IOException("exit code " + code + ":\n" + text);
      }
      return text;
    }
  }

  /// Runs the program in the given working directory and waits for it to exit.
  public Result run(Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(path()));
    command.addAll(arguments);
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), said);
  }

  /// Returns the path of the executable.
  ///
  /// @throws IllegalStateException if the program is not installed; the message names the package
  public String path() {
    return find().orElseThrow(() -> new IllegalStateException(missing().orElseThrow())).toString();
  }
}
