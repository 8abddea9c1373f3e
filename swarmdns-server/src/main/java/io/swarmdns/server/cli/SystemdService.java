package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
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

/// Controls the node's systemd service. A command that changes the node's identity or membership
/// stops the service first, and restarts it afterwards even if the command failed.
final class SystemdService implements AutoCloseable {
  private static final String UNIT = "swarmdns.service";

  /// The systemd states that count as running. `activating` includes a service in a restart loop.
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

  /// Stops the systemd service if three conditions hold: the service is running, it uses the given
  /// configuration, and the current user has permission to stop it.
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

  boolean wasRunning() {
    return wasRunning;
  }

  /// Returns a message that says whether the node restarts automatically or must be started
  /// manually.
  String nextStep() {
    return wasRunning
        ? "the swarmdns service restarts automatically"
        : "next step: start the node with systemctl start swarmdns or swarmdnsd run";
  }

  /// Restarts the service if [#pause] stopped it, and waits until the admin socket accepts
  /// `swarmctl` connections.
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
      throw new IOException(
          "cannot start the swarmdns service; for the cause, run: journalctl -u swarmdns");
    }
    long begun = System.nanoTime();
    while (!isListening()) {
      if (System.nanoTime() - begun > START_TIMEOUT.toNanos()) {
        throw new IOException(
            "the swarmdns service was started but does not accept swarmctl"
                + " connections yet; for the cause, run: journalctl -u swarmdns");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private boolean isListening() {
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException _) {
      return false; // the node is not listening yet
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
      return new CommandResult(false, ""); // systemctl is not installed
    }
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new CommandResult(process.waitFor() == 0, output.strip());
  }

  private record CommandResult(boolean succeeded, String output) {}
}
