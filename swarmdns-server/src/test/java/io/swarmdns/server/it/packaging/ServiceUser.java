package io.swarmdns.server.it.packaging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the packaged programs like the systemd unit: without privileges or a home directory, with
/// an almost empty environment, and with the launchers' own JVM options.
final class ServiceUser {
  private static final String ID = "5353";
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
  private static final Program TIMEOUT = new Program("timeout", "coreutils");
  private static final Program CHOWN = new Program("chown", "coreutils");

  private final Path installation = installation();
  private final TestNode node;
  private final List<String> environment = new ArrayList<>();
  private String capabilities = "-all";

  ServiceUser(TestNode node) {
    this.node = node;
    set("PATH", "/usr/bin:/bin");
    set("SWARMDNS_PASSPHRASE", JavaProgram.PASSPHRASE);
    set("SWARMCTL_SOCKET", node.data().resolve("admin.sock"));
    set("SWARMCTL_JAVA_OPTS", "-XX:AOTMode=on"); // fails instead of ignoring an unusable AOT cache
  }

  /// Returns the unpacked package, or skips the test if there is none.
  static Path installation() {
    assumeTrue(JavaProgram.INSTALL.isPresent(), "-Dswarmdns.install must name an unpacked package");
    return JavaProgram.INSTALL.orElseThrow();
  }

  /// Returns the node's directory, which is the working directory of commands.
  Path directory() {
    return node.configuration().resolveSibling(".").normalize();
  }

  /// Sets an environment variable.
  void set(String name, Object value) {
    environment.add(name + "=" + value);
  }

  /// Grants the ambient capabilities of a systemd unit or drop-in from the package.
  void grantCapabilitiesOf(String unit) throws IOException {
    var text = Files.readString(installation.resolve("systemd").resolve(unit));
    var names = text.replaceFirst("(?s).*\nAmbientCapabilities=([^\n]+).*", "$1");
    capabilities = names.replace("CAP_", "+").replace(' ', ',');
  }

  /// Makes the user the owner of all files that the test cluster has so far.
  void takeOwnership() throws Exception {
    if (IS_ROOT) {
      CHOWN.run(directory(), List.of("-hR", ID + ":" + ID, "..")).mustSucceed();
    }
  }

  /// Starts the node with the AOT cache, without waiting until it is ready. The optimizing JIT
  /// compiler is off, because the node lives only for seconds.
  void startNode() throws IOException {
    var run = "swarmdnsd run --config " + node.configuration();
    node.start(command(run, "SWARMDNS_JAVA_OPTS=-XX:AOTMode=on -XX:TieredStopAtLevel=1"));
  }

  /// Runs a command that must succeed without debug messages, and returns its output.
  ///
  /// @param line the program and its arguments, separated by spaces
  String run(String line) throws Exception {
    var arguments = new ArrayList<>(List.of("5m"));
    arguments.addAll(command(line));
    var result = TIMEOUT.run(directory(), arguments);
    if (result.code() != 0 || result.text().contains(" DEBUG ")) {
      throw new AssertionError(line + ": " + result + "\n" + node.logTail());
    }
    return result.text();
  }

  private List<String> command(String line, String... variables) {
    var command = new ArrayList<>(List.of("setpriv", "--no-new-privs"));
    if (IS_ROOT) {
      command.addAll(List.of("--reuid=" + ID, "--regid=" + ID, "--clear-groups"));
      command.addAll(List.of("--inh-caps=" + capabilities, "--ambient-caps=" + capabilities));
    }
    command.addAll(List.of("env", "-i", "--chdir=" + directory()));
    command.addAll(environment);
    command.addAll(List.of(variables));
    var words = List.of(line.split(" "));
    command.add(installation.resolve("bin").resolve(words.getFirst()).toString());
    command.addAll(words.subList(1, words.size()));
    return command;
  }
}
