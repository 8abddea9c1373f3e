package io.swarmdns.ctl;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.system.ChildJvm;
import io.swarmdns.system.ShellCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `swarmctl prepare`: runs typical commands once while the JVM records which classes are loaded
/// and linked (`-XX:AOTCacheOutput`, JEP 514 and 515). Later commands start faster with this AOT
/// cache.
///
/// The launcher script enables the recording. Without the launcher, this command writes no cache.
@Command(
    name = "prepare",
    description = "Creates a cache that makes swarmctl start faster.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Run this command once after installation and after each Java update. It writes"
          + " the JVM's ahead-of-time (AOT) cache to cache/swarmctl.aot, next to the bin"
          + " and lib directories. swarmdnsd prepare also creates this cache.",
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
        throw CommandFailure.failed(
            "cannot create the AOT cache: the stub node for the training run did not start");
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
            ChildJvm.command(
                System.getProperty("swarmctl.libraries", System.getProperty("java.class.path")),
                AotTrainingNode.class.getName(),
                socket.toString(),
                identity.toString()))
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
          "the training command "
              + ShellCommand.of("swarmctl").withAll(List.of(command))
              + " failed with exit code "
              + code);
    }
  }
}
