package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A device for keys that is files: a token of SoftHSM. Processes share it that have a
/// configuration which leads there.
///
/// @param configuration what `SOFTHSM2_CONF` names for the process that has made it
/// @param tokens the directory of its files
public record SoftHsmToken(Path configuration, Path tokens) {
  public static final Program TOOL = new Program("softhsm2-util", "softhsm2");
  public static final Path LIBRARY = Path.of("/usr/lib/softhsm/libsofthsm2.so");
  public static final String VARIABLE = "SOFTHSM2_CONF";
  public static final String LABEL = "dnssec";
  public static final String PIN = "1234";

  /// Makes an empty token.
  public static SoftHsmToken create(Path directory) throws IOException, InterruptedException {
    var tokens = Files.createDirectories(directory.resolve("tokens"));
    var made = new SoftHsmToken(configure(directory.resolve("softhsm2.conf"), tokens), tokens);
    made.run("--init-token", "--free", "--label", LABEL, "--pin", PIN, "--so-pin", PIN);
    return made;
  }

  /// Writes a configuration that leads to these files.
  public static Path configure(Path file, Path tokens) throws IOException {
    return Files.writeString(file, "directories.tokendir = " + tokens + "\nlog.level = ERROR\n");
  }

  /// Runs the tool.
  public void run(String... arguments) throws IOException, InterruptedException {
    var command = new java.util.ArrayList<>(java.util.List.of(TOOL.path()));
    command.addAll(java.util.List.of(arguments));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(VARIABLE, configuration.toString());
    var process = builder.start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command + ": " + said);
    }
  }
}
