package io.swarmdns.ctl;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `swarmctl prepare`: does once what commands do, while the launcher has the JVM record it
/// (`-XX:AOTCacheOutput`, JEP 514 and 515): which classes are loaded and linked. Commands that
/// start with the recording have them at hand.
///
/// Run without the launcher it leaves nothing behind.
@Command(
    name = "prepare",
    description = "Makes swarmctl start faster; once after installing, and after Java was updated.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Writes what the JVM has learned to cache/swarmctl.aot beside bin and lib. swarmdnsd prepare",
      "does this too.",
      "",
      "Example:",
      "  swarmctl prepare"
    })
final class SwarmctlPrepareCommand implements Callable<Integer> {
  private static final String[][] COMMANDS = {
    {"--version"},
    {"--help"},
    {"status"},
    {"status", "-o", "json"},
    {"zone", "list"},
    {"zone", "list", "-o", "json"},
    {"zone", "show", "example"},
    {"record", "set", "example", "www", "A", "192.0.2.1"},
    {"node", "list"},
  };

  @Override
  public Integer call() throws IOException {
    Path directory = Files.createTempDirectory("swarmctl-prepare");
    Path socket = directory.resolve("admin.sock");
    Path identity = directory.resolve("identity.pem");
    Process node = startNode(socket, identity);
    try (var answer = node.inputReader()) {
      String address = answer.readLine();
      if (address == null) {
        throw CommandFailure.failed("there is no node to practise with");
      }
      for (String[] command : COMMANDS) {
        train(directory, Map.of("SWARMCTL_SOCKET", socket.toString()), command);
      }
      var tls = Map.of("SWARMCTL_SERVER", address, "SWARMCTL_IDENTITY", identity.toString());
      train(directory, tls, "status");
    } finally {
      node.destroy();
      Files.deleteIfExists(identity);
      Files.deleteIfExists(socket);
      Files.deleteIfExists(directory);
    }
    return 0;
  }

  private static Process startNode(Path socket, Path identity) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("swarmctl.libraries", System.getProperty("java.class.path")),
            AotTrainingNode.class.getName(),
            socket.toString(),
            identity.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  private static void train(Path home, Map<String, String> environment, String... command) {
    var nowhere = new PrintWriter(Writer.nullWriter());
    var nothing = new BufferedReader(Reader.nullReader());
    var terminal = new Terminal(nowhere, nowhere, nothing, 0, false, false);
    int code = Main.run(new ProcessContext(terminal, environment, home, home, home), command);
    if (code != 0) {
      throw CommandFailure.failed(
          "swarmctl " + String.join(" ", command) + " ended with code " + code);
    }
  }
}
