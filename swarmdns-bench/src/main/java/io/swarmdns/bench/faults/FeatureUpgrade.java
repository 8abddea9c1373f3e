package io.swarmdns.bench.faults;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Tests traffic steering, private zones and views between two versions. Each of two nodes holds
/// some of the zones, so the nodes relay queries and changes to each other.
///
/// @param setup provides the network, the old build and the new `swarmctl`
/// @param after the launcher of the new build
public record FeatureUpgrade(SoakSetup setup, NodeLauncher after) {
  private static final int GROUPS = 4;
  private static final int ZONES = 4;
  private static final int PAYLOAD_BYTES = 1232;
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

  /// @throws IOException if a check fails
  public void run() throws IOException, InterruptedException, StatusException {
    var homes = List.of(home(1), home(2));
    try (var cluster = setup.network().createCluster(setup.program(), homes)) {
      var zones = PlacedZones.create(cluster, GROUPS, 1, ZONES, setup.directory());
      var first = cluster.node(0);
      if (zones.at(first, true).isEmpty() || zones.at(first, false).isEmpty()) {
        throw new IOException("one node holds all zones, so no query is relayed");
      }
      install(cluster, 0, after);
      awaitAnswers(cluster, zones, "www", "192.0.2.2");
      var _ = swarmctl(first, "pool create web --target 192.0.2.7");
      for (var origin : zones.origins()) {
        var _ = swarmctl(first, "record set " + origin + " pool POOL web");
        var _ = swarmctl(first, "record set " + origin + " alias ALIAS www.z0.placed.test.");
      }
      awaitAnswers(cluster, zones, "pool", "192.0.2.7");
      awaitAnswers(cluster, zones, "alias", "192.0.2.2");
      System.out.println("RESULT upgrade case=steering passed=1");
      useViews(cluster, zones);
      install(cluster, 1, after);
      awaitHidden(cluster, zones);
      System.out.println("RESULT upgrade case=views passed=1");
    }
  }

  private BenchNodeConfig home(int number) {
    var directory = setup.directory().resolve("steering" + number);
    return BenchNodeConfig.of(
        "n" + number, setup.network().address(number), setup.ports(), directory);
  }

  private void install(BenchCluster cluster, int index, NodeLauncher program)
      throws IOException, InterruptedException {
    var node = cluster.node(index);
    var _ = node.stop();
    node.install(program.wrappedIn(setup.network().execPrefix(index + 1)));
    node.start();
    cluster.awaitHealthy();
  }

  private void useViews(BenchCluster cluster, PlacedZones zones)
      throws IOException, InterruptedException {
    var first = cluster.node(0);
    var _ = swarmctl(first, "view create everyone --from any");
    for (var origin : zones.origins()) {
      var _ = swarmctl(first, "zone create " + origin + " --view=everyone --overlay");
      var _ = swarmctl(first, "record set " + origin + ".everyone www A 192.0.2.8");
    }
    awaitAnswers(cluster, zones, "www", "192.0.2.8");
    for (var origin : zones.origins()) {
      var _ = swarmctl(first, "zone set " + origin + " --private");
    }
    awaitHidden(cluster, zones);
  }

  private static void awaitHidden(BenchCluster cluster, PlacedZones zones)
      throws IOException, InterruptedException {
    for (var node : cluster.nodes()) {
      for (var origin : zones.origins()) {
        Await.until(
            node.name() + " hides " + origin,
            BenchCluster.TIMEOUT,
            () -> queryWithSubnet(node, "www." + origin).isEmpty());
      }
    }
  }

  private String swarmctl(BenchNode node, String arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("env", "SWARMCTL_SOCKET=" + node.home().adminSocket()));
    command.add(setup.swarmctl().toString());
    command.addAll(List.of(arguments.split(" ", 6))); // the sixth word is the record's data
    return ExternalCommand.run(command.toArray(String[]::new));
  }

  private static void awaitAnswers(
      BenchCluster cluster, PlacedZones zones, String label, String address)
      throws IOException, InterruptedException {
    for (var node : cluster.nodes()) {
      for (var origin : zones.origins()) {
        var name = label + "." + origin;
        Await.until(
            node.name() + " answers a query with ECS for " + name + " with " + address,
            BenchCluster.TIMEOUT,
            () -> queryWithSubnet(node, name).equals(List.of(address)));
      }
    }
  }

  private static List<String> queryWithSubnet(BenchNode node, String name) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
    List<EDNSOption> subnet =
        List.of(new ClientSubnetOption(24, InetAddress.ofLiteral("203.0.113.0")));
    query.addRecord(new OPTRecord(PAYLOAD_BYTES, 0, 0, 0, subnet), Section.ADDITIONAL);
    try (var client = new UdpClient(node.home().dns(), QUERY_TIMEOUT, 1)) {
      var response = client.query(query.toWire());
      return response.isEmpty()
          ? List.of()
          : new Message(response.get())
              .getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
    }
  }
}
