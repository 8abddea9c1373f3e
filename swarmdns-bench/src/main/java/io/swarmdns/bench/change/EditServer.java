package io.swarmdns.bench.change;

import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.servers.NodeJvm;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.log.Logging;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Runs a SwarmDNS node in its own process for [EditBench]. Reads one command per line from
/// standard input, and prints one result line per command:
///
/// ```
/// edit RATE SECONDS   makes edits at a fixed rate and prints the measurements
/// fold                compacts the edits into a new zone image and prints the duration
/// reload              reloads the zone directory and prints the duration
/// ```
final class EditServer {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

  private EditServer() {}

  /// Returns the command that starts this class in a new JVM.
  static List<String> command(Path configuration, int port, BenchZone zone) {
    return NodeJvm.command(EditServer.class, configuration.toString(), "" + port, zone.name());
  }

  /// The arguments are the configuration file, the configured DNS port and the name of the
  /// [BenchZone].
  public static void main(String[] arguments) throws Exception {
    var configuration = Configuration.read(Path.of(arguments[0]), Map.of());
    Logging.configure(configuration.log().level(), configuration.log().format());
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]));
    var zone = BenchZone.named(arguments[2]);
    try (var node = new Node(configuration);
        var client = new UdpClient(address, ANSWER_TIMEOUT, 1);
        var commands =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      node.start();
      var edits = new EditLoad(node.store(), zone, client);
      for (var line = commands.readLine(); line != null; line = commands.readLine()) {
        System.out.println(execute(line.split(" ", -1), node, configuration, edits));
      }
    }
    Logging.close();
  }

  private static String execute(
      String[] command, Node node, Configuration configuration, EditLoad edits)
      throws IOException, InterruptedException {
    return switch (command[0]) {
      case "edit" ->
          edits.run(Integer.parseInt(command[1]), Double.parseDouble(command[2])).toString();
      case "fold" -> {
        long startNanos = System.nanoTime();
        edits.fold();
        yield String.format(Locale.ROOT, "fold_s=%.3f", (System.nanoTime() - startNanos) / 1e9);
      }
      case "reload" -> {
        long startNanos = System.nanoTime();
        node.reload(configuration);
        yield String.format(Locale.ROOT, "reload_s=%.3f", (System.nanoTime() - startNanos) / 1e9);
      }
      default -> throw new IllegalArgumentException(command[0]);
    };
  }
}
