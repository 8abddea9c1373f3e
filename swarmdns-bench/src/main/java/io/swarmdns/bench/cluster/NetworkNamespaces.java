package io.swarmdns.bench.cluster;

import static io.swarmdns.bench.cluster.ExternalCommand.run;

import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A virtual network with one network namespace per node. All namespaces are attached to one
/// bridge, on which the host also has an address. A test can drop traffic between nodes without
/// affecting the traffic between each node and the host. Requires root on Linux.
public final class NetworkNamespaces implements AutoCloseable {
  private static final String NETWORKS = "10.213.";
  private static final int NETWORKS_MAX = 250;
  private static final int HOST = 254;

  /// The network number, which is the third octet of all addresses. The number is also part of the
  /// names of the bridge, the interfaces and the namespaces.
  private final int network;

  private final int count;

  /// The direction of the dropped packets, from the node's point of view.
  public enum Direction {
    IN,
    OUT,
    BOTH
  }

  private NetworkNamespaces(int network, int count) {
    this.network = network;
    this.count = count;
  }

  /// Returns a description of the missing prerequisite, or empty if this machine can create the
  /// network.
  public static Optional<String> missingPrerequisite() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.of("network namespaces require root");
    }
    for (String program : List.of("ip", "nft")) {
      if (!java.nio.file.Files.isExecutable(Path.of("/usr/sbin", program))) {
        return Optional.of(
            "the program "
                + program
                + " is not installed; install it with: apt-get install iproute2 nftables");
      }
    }
    return Optional.empty();
  }

  /// Creates a network for `count` nodes.
  public static NetworkNamespaces create(int count) throws IOException, InterruptedException {
    var made = new NetworkNamespaces(freeNetwork(), count);
    try {
      made.createAll();
      return made;
    } catch (IOException | InterruptedException e) {
      made.close();
      throw e;
    }
  }

  /// Creates a bridge and returns its network number. The kernel rejects duplicate interface names,
  /// so concurrent runs get different numbers.
  private static int freeNetwork() throws IOException, InterruptedException {
    for (int i = 0; ; i++) {
      int network = (int) ((ProcessHandle.current().pid() + i) % NETWORKS_MAX);
      try {
        run("ip", "link", "add", bridge(network), "type", "bridge");
        return network;
      } catch (IOException e) {
        if (i == NETWORKS_MAX) {
          throw e;
        }
      }
    }
  }

  private void createAll() throws IOException, InterruptedException {
    run("ip", "addr", "add", address(HOST) + "/24", "dev", bridge());
    run("ip", "link", "set", bridge(), "up");
    for (int i = 1; i <= count; i++) {
      run("ip", "netns", "add", namespace(i));
      run(
          "ip",
          "link",
          "add",
          port(i),
          "type",
          "veth",
          "peer",
          "name",
          "eth0",
          "netns",
          namespace(i));
      run("ip", "link", "set", port(i), "master", bridge(), "up");
      runIn(i, "ip", "addr", "add", address(i) + "/24", "dev", "eth0");
      runIn(i, "ip", "link", "set", "eth0", "up");
      runIn(i, "ip", "link", "set", "lo", "up");
    }
  }

  private static String bridge(int network) {
    return "swarm" + network;
  }

  private String bridge() {
    return bridge(network);
  }

  private String port(int node) {
    return bridge() + "p" + node;
  }

  private String namespace(int node) {
    return bridge() + "n" + node;
  }

  /// Returns the number of nodes in the network.
  public int count() {
    return count;
  }

  /// Returns a node's address on the bridge. Nodes are numbered from 1.
  public String address(int node) {
    return NETWORKS + network + "." + node;
  }

  /// Returns the prefix that makes a command run in a node's namespace. `ip netns exec` would also
  /// copy the mounts, and so keep the other nodes' file systems in use.
  public List<String> execPrefix(int node) {
    return List.of("nsenter", "--net=" + namespaceFile(node));
  }

  String namespaceFile(int node) {
    return "/run/netns/" + namespace(node);
  }

  /// Runs a command in a node's namespace.
  public void runIn(int node, String... command) throws IOException, InterruptedException {
    var all = new ArrayList<>(execPrefix(node));
    all.addAll(Arrays.asList(command));
    run(all.toArray(String[]::new));
  }

  /// Drops all packets in the given direction between a node and all other nodes.
  public void partition(int node, Direction direction) throws IOException, InterruptedException {
    drop(node, direction, "");
  }

  /// Drops a random share of the packets that a node receives from other nodes.
  ///
  /// @param percent the percentage of packets to drop
  public void dropPackets(int node, int percent) throws IOException, InterruptedException {
    drop(node, Direction.IN, "numgen random mod 100 < " + percent + " ");
  }

  private void drop(int node, Direction direction, String condition)
      throws IOException, InterruptedException {
    var others = new ArrayList<String>();
    for (int i = 1; i <= count; i++) {
      if (i != node) {
        others.add(address(i));
      }
    }
    String set = others.stream().collect(Collectors.joining(", ", "{ ", " } "));
    var rules = new StringBuilder("table ip swarm {\n");
    if (direction != Direction.OUT) {
      rules.append("chain in { type filter hook input priority 0; ip saddr ");
      rules.append(set).append(condition).append("drop; }\n");
    }
    if (direction != Direction.IN) {
      rules.append("chain out { type filter hook output priority 0; ip daddr ");
      rules.append(set).append(condition).append("drop; }\n");
    }
    heal(node);
    runIn(node, "nft", rules.append('}').toString());
  }

  /// Drops the packets from other nodes that match an nftables expression. Unlike [#partition],
  /// this keeps the node's other rules.
  ///
  /// @param name identifies the rule for [#removeRule]
  public void addRule(int node, String name, String match)
      throws IOException, InterruptedException {
    runIn(
        node,
        "nft",
        "table ip %s { chain in { type filter hook input priority 0; ip saddr != { %s, %s } %s drop; }; }"
            .formatted(name, address(HOST), address(node), match));
  }

  /// Reverts [#addRule].
  public void removeRule(int node, String name) throws IOException, InterruptedException {
    runIn(node, "nft", "delete table ip " + name);
  }

  /// Returns a node's TCP connections, each as `LOCAL-PORT . PEER-PORT` for a set of nftables.
  public List<String> connections(int node) throws IOException, InterruptedException {
    return run("ss", "--net", namespace(node), "-Htn", "state", "established")
        .lines()
        .map(line -> line.replaceFirst(".*:(\\d+) .*:(\\d+) *", "$1 . $2"))
        .distinct()
        .toList();
  }

  /// Removes the rules of [#partition] and [#dropPackets] from a node's namespace.
  public void heal(int node) throws IOException, InterruptedException {
    runIn(node, "nft", "table ip swarm {}; delete table ip swarm");
  }

  /// Deletes the namespaces and the bridge. Stop all processes in the namespaces first.
  @Override
  public void close() {
    try {
      for (int i = 1; i <= count; i++) {
        attempt("ip", "netns", "del", namespace(i));
      }
      attempt("ip", "link", "del", bridge());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void attempt(String... command) throws InterruptedException {
    try {
      run(command);
    } catch (IOException e) {
      System.err.println(ExceptionText.of(e));
    }
  }

  /// Creates a cluster with its first node in namespace 1, its second node in namespace 2, and so
  /// on.
  public BenchCluster createCluster(NodeLauncher program, List<BenchNodeConfig> homes)
      throws IOException, InterruptedException {
    return BenchCluster.create(
        homes, home -> program.wrappedIn(execPrefix(homes.indexOf(home) + 1)));
  }
}
