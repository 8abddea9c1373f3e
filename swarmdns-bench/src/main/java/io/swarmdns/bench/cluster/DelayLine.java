package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Delays the IP packets between the nodes of a [NetworkNamespaces], with the program
/// `delayline.c`. Packets between a node and the host are not delayed.
///
/// Unlike a `DelayProxy`, the line does not terminate TCP connections. A lost packet therefore
/// costs the same retransmission time as on a long link.
public final class DelayLine implements AutoCloseable {
  private static final String INTERFACE = "delay";

  private final Process process;

  private DelayLine(Process process) {
    this.process = process;
  }

  /// Routes all packets between the nodes through a new line, which initially has no delay.
  public static DelayLine start(Path program, NetworkNamespaces network)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(program.toString()));
    for (int node = 1; node <= network.count(); node++) {
      command.add(network.namespaceFile(node));
      command.add(network.address(node));
    }
    var process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      if (!"ready".equals(process.inputReader().readLine())) {
        throw new IOException("the delay line failed to start; command: " + command);
      }
      for (int node = 1; node <= network.count(); node++) {
        addRoutes(network, node);
      }
      return new DelayLine(process);
    } catch (IOException | InterruptedException e) {
      process.destroy();
      throw e;
    }
  }

  private static void addRoutes(NetworkNamespaces network, int node)
      throws IOException, InterruptedException {
    network.runIn(node, "ip", "link", "set", INTERFACE, "up");
    String source = network.address(node);
    for (int other = 1; other <= network.count(); other++) {
      if (other != node) {
        network.runIn(
            node, "ip", "route", "add", network.address(other), "dev", INTERFACE, "src", source);
      }
    }
  }

  /// Sets the round-trip time between any two nodes.
  public void setRoundTrip(Duration roundTrip) throws IOException {
    var input = process.outputWriter();
    input.write(roundTrip.dividedBy(2).toNanos() / 1_000 + "\n");
    input.flush();
  }

  /// Stops the line.
  ///
  /// @throws IOException if the line has failed earlier, which invalidates the test
  @Override
  public void close() throws IOException {
    if (!process.isAlive()) {
      throw new IOException("the delay line exited early, with code " + process.exitValue());
    }
    process.destroy();
  }
}
