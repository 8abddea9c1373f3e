package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs the files of `config/anycast` in the namespaces of three nodes, and their BGP neighbour in
/// a fourth namespace.
public final class AnycastRouters implements AutoCloseable {
  /// The number of the neighbour's namespace.
  public static final int UPSTREAM = 4;

  static final String ADDRESS = "192.0.2.53";

  private final NetworkNamespaces network;
  private final Path recipe;
  private final Path directory;
  private final List<Process> processes = new ArrayList<>();

  /// @param recipe the directory `config/anycast`
  public AnycastRouters(NetworkNamespaces network, Path recipe, Path directory) {
    this.network = network;
    this.recipe = recipe;
    this.directory = directory;
  }

  /// Assigns the anycast address, and starts all programs.
  public void start() throws IOException, InterruptedException {
    var upstream =
        new StringBuilder("protocol device {}\nprotocol kernel { ipv4 { export all; }; }\n");
    for (int node = 1; node < UPSTREAM; node++) {
      network.runIn(node, "ip", "address", "add", ADDRESS, "dev", "lo");
      startBird(
          node,
          Files.readString(recipe.resolve("bird.conf"))
              .replace("/run/bird*/swarmdns", socket(node) + "*")
              .replace("198.51.100.11", network.address(node))
              .replace("198.51.100.1", network.address(UPSTREAM)));
      spawn(
          node,
          "env",
          "BIRD_SOCKET=" + socket(node),
          "STATE_FILE=" + socket(node) + ".state",
          "sh",
          recipe.resolve("announce.sh").toString());
      upstream.append(
          "protocol bgp n%d { local as 64513; neighbor %s as 64512; ipv4 { import all; export none; }; }\n"
              .formatted(node, network.address(node)));
    }
    startBird(UPSTREAM, upstream.toString());
  }

  private void startBird(int node, String configuration) throws IOException {
    spawn(
        node,
        "bird",
        "-f",
        "-s",
        socket(node),
        "-c",
        Files.writeString(directory.resolve(node + ".conf"), configuration).toString());
  }

  private String socket(int node) {
    return directory.resolve(node + ".ctl").toString();
  }

  private void spawn(int node, String... command) throws IOException {
    var log = ProcessBuilder.Redirect.appendTo(directory.resolve(node + ".log").toFile());
    processes.add(
        new ProcessBuilder(in(node, command))
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start());
  }

  private String[] in(int node, String... command) {
    return Stream.concat(network.execPrefix(node).stream(), Stream.of(command))
        .toArray(String[]::new);
  }

  /// Returns the names of the nodes from which the neighbour has a route.
  List<String> announcers() throws IOException, InterruptedException {
    var routes = ExternalCommand.run("birdc", "-s", socket(UPSTREAM), "show", "route");
    return Pattern.compile("\\[(n\\d) ")
        .matcher(routes)
        .results()
        .map(match -> match.group(1))
        .sorted()
        .toList();
  }

  /// Queries the anycast address from a namespace. Returns the addresses in the answer, or an error
  /// text.
  String query(int namespace, int port, String name) throws InterruptedException {
    try {
      return ExternalCommand.run(
              in(namespace, "dig", "+short", "+tries=1", "-p" + port, "@" + ADDRESS, name))
          .strip();
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void close() {
    for (var process : processes.reversed()) {
      process.destroy();
      process.onExit().join();
    }
  }
}
