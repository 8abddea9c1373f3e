package io.swarmdns.server.it.relay;

import io.swarmdns.server.it.NetworkNamespace;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.DelayProxy;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Runs each node in its own network namespace, so that the link between two nodes can be cut.
///
/// A bridge joins the namespaces to the test's JVM, which always reaches every node. The nodes keep
/// their addresses in 127.0.0.0/8. The host therefore needs no new address, clients can use any
/// loopback address as their source, and no packet can leave the machine.
final class NodeNetwork implements AutoCloseable {
  private static final Program IP = new Program("ip", "iproute2");

  /// The control port, the peer port, and the logs of groups 0 and 1.
  private static final int CLUSTER_PORTS = 4;

  /// Packets to this link-layer address are lost without an error, as on a broken link.
  private static final String UNUSED_MAC = "02:00:00:00:00:01";

  /// The source address of the test's own connections. No cluster uses this subnet.
  private static final String HOST = "127.1.100.1";

  private final NetworkNamespace bridge = new NetworkNamespace();
  private final String hostLink = "swarmdns" + FreePort.choose();
  private final Map<TestNode, Member> members = new HashMap<>();
  private final List<DelayProxy> proxies = new ArrayList<>();

  /// @param addresses the node's address, followed by the address of its delay proxy, if any
  private record Member(NetworkNamespace namespace, List<String> addresses) {}

  NodeNetwork() throws Exception {
    bridge.ip(
        """
        link add bridge0 up type bridge
        link add host up master bridge0 type veth peer %s netns %d
        """
            .formatted(hostLink, ProcessHandle.current().pid()));
    routeLoopbackAddresses(hostLink);
    ipOnHost("link set " + hostLink + " addrgenmode none");
    ipOnHost("link set " + hostLink + " up");
  }

  private static Path routeLoopbackAddresses(String link) throws IOException {
    return Files.writeString(Path.of("/proc/sys/net/ipv4/conf", link, "route_localnet"), "1");
  }

  private static void ipOnHost(String command) throws IOException, InterruptedException {
    IP.run(Path.of("."), List.of(command.split(" "))).mustSucceed();
  }

  /// Connects a node that has not joined a cluster yet.
  void add(TestNode node) throws Exception {
    var namespace = new NetworkNamespace();
    members.put(node, new Member(namespace, new ArrayList<>(List.of(node.address()))));
    bridge.ip(
        "link add %s up master bridge0 type veth peer eth0 netns %d"
            .formatted(node.name(), namespace.id()));
    namespace.call(() -> routeLoopbackAddresses("eth0"));
    namespace.ip(
        """
        address delete 127.0.0.1/8 dev lo
        address add 127.0.0.1/32 dev lo
        address add %s/8 dev eth0 scope global
        link set eth0 up
        """
            .formatted(node.address()));
    ipOnHost("route add %s dev %s src %s table local".formatted(node.address(), hostLink, HOST));
  }

  /// Like [#add], but delays the connections that other nodes open to this node.
  void addDistant(TestNode node, Duration roundTrip) throws Exception {
    add(node);
    String proxy = node.address().replaceFirst("\\d+$", "250");
    node.advertise(proxy);
    member(node).addresses().add(proxy);
    for (int i = 0; i < CLUSTER_PORTS; i++) {
      int port = TestNode.CLUSTER_PORT + i;
      proxies.add(
          DelayProxy.start(
              new InetSocketAddress(proxy, port),
              new InetSocketAddress(node.address(), port),
              roundTrip.toMillis() / 2.0));
    }
  }

  void start(TestNode node) throws Exception {
    member(node)
        .namespace()
        .call(() -> {
          node.start();
          return node;
        });
  }

  /// Drops all packets between two nodes.
  void cut(TestNode one, TestNode other) throws Exception {
    String command = "neighbour replace %s dev eth0 nud permanent lladdr " + UNUSED_MAC;
    runForAddresses(one, other, command);
    runForAddresses(other, one, command);
  }

  /// Reverts [#cut].
  void repair(TestNode one, TestNode other) throws Exception {
    String command = "neighbour delete %s dev eth0";
    runForAddresses(one, other, command);
    runForAddresses(other, one, command);
  }

  private void runForAddresses(TestNode at, TestNode peer, String command) throws Exception {
    for (String address : member(peer).addresses()) {
      member(at).namespace().ip(command.replace("%s", address));
    }
  }

  private Member member(TestNode node) {
    return Objects.requireNonNull(members.get(node));
  }

  @Override
  public void close() throws IOException {
    for (var proxy : proxies) {
      proxy.close();
    }
    members.values().forEach(member -> member.namespace().close());
    try (bridge) {
      // The host's routes must not outlive the test, but an idle thread can keep a namespace alive.
      ipOnHost("link delete " + hostLink);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
