package io.swarmdns.server.cli;

import io.swarmdns.cluster.node.ClusterFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.NodeOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The node as a service of this machine. A command that changes who the node is has systemd end
/// the service first, and start it again whatever came of the command.
final class SystemdService implements AutoCloseable {
  private static final String UNIT = "swarmdns.service";

  /// Also while it fails and is started over and over.
  private static final Set<String> RUNNING = Set.of("active", "activating", "reloading");

  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final long POLL_MILLIS = 50;

  private final boolean wasRunning;
  private final Path socket;
  private final PrintWriter out;

  private SystemdService(boolean wasRunning, Path socket, PrintWriter out) {
    this.wasRunning = wasRunning;
    this.socket = socket;
    this.out = out;
  }

  /// Ends the service, if it runs with this configuration and is this user's to end.
  static SystemdService pause(ConfigOption config, Configuration configuration, PrintWriter out)
      throws IOException, InterruptedException {
    boolean wasRunning =
        config.isServiceConfig()
            && RUNNING.contains(systemctl("show", "--property=ActiveState", "--value").output())
            && systemctl("stop").succeeded();
    var files = new ClusterFiles(configuration.node().dataDirectory());
    return new SystemdService(
        wasRunning, new NodeOptions(configuration).cluster(files).adminSocket(), out);
  }

  /// What an operator has to do for the node to run.
  String nextStep() {
    return wasRunning
        ? "the node is started again"
        : "next: start the node, with systemctl start swarmdns or swarmdnsd run";
  }

  /// Returns when the node can be asked by `swarmctl`.
  @Override
  public void close() throws IOException {
    if (wasRunning) {
      out.flush();
      try {
        start();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void start() throws IOException, InterruptedException {
    if (!systemctl("start").succeeded()) {
      throw new IOException("the node does not start; see journalctl -u swarmdns");
    }
    long begun = System.nanoTime();
    while (!isListening()) {
      if (System.nanoTime() - begun > START_TIMEOUT.toNanos()) {
        throw new IOException(
            "the node does not answer swarmctl yet; journalctl -u swarmdns tells why");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private boolean isListening() {
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException _) {
      return false; // not yet
    }
  }

  private static CommandResult systemctl(String verb, String... options)
      throws IOException, InterruptedException {
    var command = new ProcessBuilder("systemctl", verb);
    command.command().addAll(List.of(options));
    command.command().add(UNIT);
    Process process;
    try {
      process = command.redirectErrorStream(true).start();
    } catch (IOException _) {
      return new CommandResult(false, ""); // there is no systemd
    }
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new CommandResult(process.waitFor() == 0, output.strip());
  }

  private record CommandResult(boolean succeeded, String output) {}
}
