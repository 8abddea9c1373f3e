package io.swarmdns.server.it.cluster;

import static io.swarmdns.testkit.junit.RaisedProblems.isRaised;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs node processes whose addresses are host names. A hosts file replaces their resolver.
class HostNamesIT {
  private static final String ZONE = "corp.test.";

  @TempDir Path directory;

  @Test
  void aClusterAcceptsChangesAfterAPowerCutWithoutDns() throws Exception {
    try (var cluster = new TestCluster()) {
      var n1 = addByName(cluster, "n1");
      var n2 = addByName(cluster, "n2");
      var nodes = List.of(n1, n2);
      publishNames(nodes);
      n1.init();
      n1.start();
      cluster.await("n1 is ready", n1::isReady);
      n2.daemon("join", cluster.token(n1)).mustSucceed();
      n2.start();
      cluster.awaitStable();
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
      for (var node : nodes) {
        cluster.await(node.name() + " has stored both addresses", () -> storedNames(node) == 2);
      }

      n1.kill();
      n2.kill();
      publishNames(List.of());
      n1.start();
      n2.start();
      cluster.awaitStable();
      n2.ctl("record", "set", ZONE, "www", "A", "192.0.2.1").mustSucceed();
      cluster.await("n2 serves the change", () -> n2.answers("www." + ZONE, "192.0.2.1"));
      cluster.await("the fallback is reported", () -> isRaised("host-name", status(n1)));

      publishNames(nodes);
      cluster.await("the problem ends", () -> !isRaised("host-name", status(n1)));
    }
  }

  private TestNode addByName(TestCluster cluster, String name) throws IOException {
    var node = cluster.add(name);
    var text = Files.readString(node.configuration());
    Files.writeString(
        node.configuration(),
        text.replace("address: " + node.address() + ",", "address: " + hostName(node) + ","));
    node.runWith(
        JavaProgram.INSTALL, Map.of("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts()));
    return node;
  }

  private Path hosts() {
    return directory.resolve("hosts");
  }

  private static String hostName(TestNode node) {
    return node.name() + ".corp.test";
  }

  /// The machine's name must always resolve, because a hosts file disables `LocalHostResolver`.
  private void publishNames(List<TestNode> nodes) throws IOException {
    var machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    var text = new StringBuilder("127.0.0.1 localhost " + machine + "\n");
    for (var node : nodes) {
      text.append(node.address()).append(' ').append(hostName(node)).append('\n');
    }
    Files.writeString(hosts(), text);
  }

  private static int storedNames(TestNode node) throws IOException {
    var file = node.data().resolve("host-addresses");
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  private static String status(TestNode node) {
    return node.ctl("status", "-o", "json").mustSucceed();
  }
}
