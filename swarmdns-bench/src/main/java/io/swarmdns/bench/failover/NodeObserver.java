package io.swarmdns.bench.failover;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Observes the answers of one node through an Unbound process that forwards only to that node and
/// validates with the zone's keys. Not thread-safe.
public final class NodeObserver implements AutoCloseable {
  public static final String ORIGIN = "steering.test.";
  public static final Program UNBOUND = new Program("unbound", "unbound");

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final BenchNode node;
  private final Process unbound;
  private final UdpClient client;
  private long answers;
  private long unvalidated;

  /// Starts Unbound, and waits until it answers. The zone must be signed.
  public NodeObserver(BenchNode node) throws IOException, InterruptedException {
    this.node = node;
    int port = FreePort.choose();
    var file = node.home().directory().resolve("unbound.conf");
    Files.writeString(file, configuration(port));
    client =
        new UdpClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT, 1);
    unbound =
        new ProcessBuilder(UNBOUND.path(), "-d", "-c", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(file.resolveSibling("unbound.log").toFile())
            .start();
    try {
      Await.until(
          "Unbound answers for " + node.name(),
          BenchCluster.TIMEOUT,
          () -> AddressAnswer.send(client, ORIGIN, Type.SOA).isPresent());
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  private String configuration(int port) throws IOException {
    var server = node.home().dns();
    return """
    server:
        directory: "%s"
        chroot: ""
        username: ""
        pidfile: ""
        use-syslog: no
        interface: 127.0.0.1@%d
        do-ip6: no
        module-config: "validator iterator"
        aggressive-nsec: no
        val-log-level: 2
        trust-anchor-signaling: no
        infra-cache-min-rtt: 1000
        local-zone: "test." nodefault
    %s
    remote-control:
        control-enable: no
    forward-zone:
        name: "."
        forward-addr: %s@%d
    """
        .formatted(
            node.home().directory(), port, anchors(), server.getHostString(), server.getPort());
  }

  private String anchors() throws IOException {
    try (var direct = new UdpClient(node.home().dns(), TIMEOUT, 3)) {
      return AddressAnswer.send(direct, ORIGIN, Type.DNSKEY)
          .orElseThrow()
          .getSection(Section.ANSWER)
          .stream()
          .filter(DNSKEYRecord.class::isInstance)
          .map(key -> "    trust-anchor: \"%s DNSKEY %s\"\n".formatted(ORIGIN, key.rdataToString()))
          .collect(Collectors.joining());
    }
  }

  /// Returns whether the node serves the steered wildcard with a signature.
  public static boolean isSigned(BenchNode node) throws IOException {
    try (var direct = new UdpClient(node.home().dns(), TIMEOUT, 1)) {
      return AddressAnswer.send(direct, "q.any." + ORIGIN, Type.A).stream()
          .flatMap(response -> response.getSection(Section.ANSWER).stream())
          .anyMatch(record -> record.getType() == Type.RRSIG);
    }
  }

  public BenchNode node() {
    return node;
  }

  /// Returns the addresses that the node serves now. The query has a new name below the steered
  /// wildcard, so that Unbound's cache cannot answer it. The name `www` is validated too.
  public Set<String> addresses() throws IOException {
    var _ = validated("www." + ORIGIN);
    return validated("q" + answers + ".any." + ORIGIN);
  }

  private Set<String> validated(String name) throws IOException {
    var answer =
        AddressAnswer.query(client, name)
            .filter(each -> each.isValidated() && !each.addresses().isEmpty());
    answers++;
    unvalidated += answer.isEmpty() ? 1 : 0;
    return answer.map(AddressAnswer::addresses).orElse(Set.of());
  }

  public long answers() {
    return answers;
  }

  /// Returns the number of queries without a validated address.
  public long unvalidated() {
    return unvalidated;
  }

  @Override
  public void close() throws IOException {
    unbound.destroyForcibly();
    client.close();
  }
}
