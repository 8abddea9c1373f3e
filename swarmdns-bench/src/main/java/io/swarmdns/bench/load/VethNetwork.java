package io.swarmdns.bench.load;

import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Veth pairs between two private network namespaces. The servers share the namespace of this
/// process, which `scripts/bench` creates, and the clients run in a second one. Neither namespace
/// has a name or a route to the host, and both disappear with their processes.
public final class VethNetwork implements AutoCloseable {
  /// The device group of the servers' interfaces, so that one command can change all of them.
  private static final int GROUP = 53;

  /// The fraction of the responses that may pass through the kernel's UDP stack in XDP mode.
  private static final double SOCKET_SHARE_MAX = 0.01;

  /// The position of `OutDatagrams` in the `Udp:` line of `/proc/net/snmp`.
  private static final int OUT_DATAGRAMS_FIELD = 4;

  /// Keeps the clients' namespace alive, and exits when its standard input is closed.
  private final Process holder;

  private int links;

  /// One end of a veth pair, with addresses from the ranges for benchmarks (RFC 2544, RFC 5180).
  /// `loadgen.c` relies on the relation between the MAC address and the IPv4 address.
  public record End(int link, int host) {
    public String device() {
      return "veth" + link + "h" + host;
    }

    public String ipv4() {
      return "198.18." + link + "." + host;
    }

    public String ipv6() {
      return "2001:2:0:" + link + "::" + host;
    }

    public String mac() {
      return "02:00:c6:12:%02x:%02x".formatted(link, host);
    }

    public InetSocketAddress at(int port) {
      return new InetSocketAddress(ipv4(), port);
    }
  }

  public record Link(End server, End client) {}

  /// A run of the load generator.
  @FunctionalInterface
  public interface Load {
    LoadGenerator.Outcome run() throws IOException, InterruptedException;
  }

  private VethNetwork(Process holder) {
    this.holder = holder;
  }

  public static VethNetwork create() throws IOException, InterruptedException {
    if (!run("ip -o link show up").isBlank()) {
      throw new IOException(
          "this network namespace has active interfaces; use scripts/bench, which creates a new one");
    }
    var holder =
        new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (holder.inputReader().readLine() == null) {
      throw new IOException("cannot create the network namespace for the clients");
    }
    run("ip link set lo up");
    return new VethNetwork(holder);
  }

  /// Adds a pair with one queue in each direction.
  public Link addLink() throws IOException, InterruptedException {
    links++;
    var server = new End(links, 1);
    var client = new End(links, 2);
    String queues = "numtxqueues 1 numrxqueues 1";
    run(
        "ip link add %s group %d %s type veth peer name %s %s netns %d"
            .formatted(server.device(), GROUP, queues, client.device(), queues, holder.pid()));
    Files.writeString(
        Path.of("/proc/sys/net/ipv6/conf", server.device(), "keep_addr_on_down"), "1");
    String inClient = String.join(" ", clientPrefix()) + " ";
    configure("", server, client);
    configure(inClient, client, server);
    // With checksum offload, queries would arrive with incomplete checksums, unlike on a real link.
    run(inClient + "ethtool -K " + client.device() + " tx off");
    return new Link(server, client);
  }

  /// Neighbours are static, because the load generator does not answer ARP in XDP mode.
  private static void configure(String prefix, End end, End peer)
      throws IOException, InterruptedException {
    String device = " dev " + end.device();
    run(prefix + "ip link set" + device + " address " + end.mac() + " up");
    run(prefix + "ip address add " + end.ipv4() + "/24" + device);
    run(prefix + "ip address add " + end.ipv6() + "/64" + device + " nodad");
    run(prefix + "ip neighbour add " + peer.ipv4() + " lladdr " + peer.mac() + device);
  }

  /// Returns the prefix that makes a command run in the clients' namespace.
  public List<String> clientPrefix() {
    return List.of("nsenter", "--net", "--target", "" + holder.pid());
  }

  /// Returns the command prefix that makes SwarmDNS listen on the links and on the loopback
  /// address. It sends each answer by itself and, like Knot DNS, does not limit response rates.
  public static String[] nodeEnvironment(int port, List<Link> byXdp, List<Link> bySockets) {
    var addresses = new ArrayList<>(List.of("127.0.0.1:" + port));
    for (var group : List.of(byXdp, bySockets)) {
      for (Link link : group) {
        addresses.add(link.server.ipv4() + ":" + port);
        addresses.add("[" + link.server.ipv6() + "]:" + port);
      }
    }
    return new String[] {
      "env",
      "SWARMDNS_LISTEN_ADDRESSES=" + String.join(",", addresses),
      "SWARMDNS_LISTEN_XDP_INTERFACES="
          + byXdp.stream().map(link -> link.server.device()).collect(Collectors.joining(",")),
      "SWARMDNS_LISTEN_SEGMENTATION=false",
      "SWARMDNS_RATE_LIMIT_ENABLED=false",
      "SWARMDNS_LOG_LEVEL=info"
    };
  }

  /// @param state `up` or `down`
  public void setLinks(String state) throws IOException, InterruptedException {
    run("ip link set group " + GROUP + " " + state);
  }

  /// Runs the load, and fails unless the server answers it through XDP in native mode. No other
  /// server may be under load at the same time.
  public LoadGenerator.Outcome requireXdp(String server, Link link, Load load)
      throws IOException, InterruptedException {
    long before = datagramsSent();
    var outcome = load.run();
    long bySockets = datagramsSent() - before;
    if (!run("ip -o link show " + link.server.device()).contains(" xdp ")) {
      throw new IOException(
          "%s: no XDP program is attached to %s in native mode; see the server's log"
              .formatted(server, link.server.device()));
    }
    if (bySockets >= SOCKET_SHARE_MAX * outcome.answered()) {
      throw new IOException(
          "%s: XDP is not in use: %d of %d queries were answered, %d through sockets"
              .formatted(server, outcome.answered(), outcome.sent(), bySockets));
    }
    return outcome;
  }

  /// Returns the number of datagrams that UDP sockets have sent in the servers' namespace.
  private static long datagramsSent() throws IOException {
    String counters =
        Files.readAllLines(Path.of("/proc/net/snmp")).stream()
            .filter(line -> line.startsWith("Udp: "))
            .toList()
            .getLast();
    return Long.parseLong(counters.split(" ", -1)[OUT_DATAGRAMS_FIELD]);
  }

  private static String run(String command) throws IOException, InterruptedException {
    return ExternalCommand.run(command.split(" ", -1));
  }

  /// Returns the servers' namespace to its initial state, so that another network can be created.
  @Override
  public void close() throws IOException {
    try {
      run("ip link set lo down");
      run("ip link delete group " + GROUP);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      holder.destroy();
    }
  }
}
