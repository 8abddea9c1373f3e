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

/// An executable of the system and the Debian package that brings it.
///
/// @param name the executable's file name
/// @param debianPackage what to install where it is missing
public record Program(String name, String debianPackage) {
  /// Where the program lies: on `PATH`, or in a directory of daemons that an ordinary user's `PATH`
  /// leaves out.
  public Optional<Path> find() {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.concat(
            Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/usr/local/sbin"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /// Why a test that needs the program cannot run here, empty when it can.
  public Optional<String> missing() {
    return find().isPresent()
        ? Optional.empty()
        : Optional.of(name + " is not installed (Debian package " + debianPackage + ")");
  }

  /// Skips the calling test if the program is not installed. In CI the test fails instead.
  public void assumeInstalled() {
    missing().ifPresent(Assumptions::abort);
  }

  /// How it ended, and what it wrote on both its outputs.
  public record Result(int code, String text) {
    /// What it wrote, when it has succeeded.
    public String mustSucceed() throws IOException {
      if (code != 0) {
        throw new IOException("exit code " + code + ":\n" + text);
      }
      return text;
    }
  }

  /// Runs it to its end.
  public Result run(Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(path()));
    command.addAll(arguments);
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), said);
  }

  /// The program's path.
  ///
  /// @throws IllegalStateException naming the package, when it is not installed
  public String path() {
    return find().orElseThrow(() -> new IllegalStateException(missing().orElseThrow())).toString();
  }
}
