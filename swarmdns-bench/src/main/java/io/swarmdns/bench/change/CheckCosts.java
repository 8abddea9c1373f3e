package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.servers.PdnsApiEditClient;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Measures what the checks of a change cost in unprotected zones. Each installation runs one node,
/// and the installations take turns, so that disturbances affect them equally.
final class CheckCosts implements AutoCloseable {
  private static final String HOST = "host";

  /// A customer's zone, which refers to the hoster's zone.
  private static final String CUSTOMER =
      """
      @ 60 SOA ns1.%1$s hostmaster 1 14400 3600 1209600 300
      @ 60 NS ns1.%1$s
      @ 60 MX 10 %2$s.%1$s
      www 60 CNAME %2$s.%1$s
      """
          .formatted(GuardsBench.ZONE, HOST);

  private static final int API_PORT_OFFSET = 18;

  private final Path directory;
  private final List<Build> builds = new ArrayList<>();

  /// The durations in milliseconds, by case, in the order of the builds.
  private final Map<String, List<Measurements>> results = new LinkedHashMap<>();

  private record Build(int index, Path install, BenchCluster cluster, int apiPort) {
    BenchNode node() {
      return cluster.node(0);
    }

    void swarmctl(String... arguments) throws IOException, InterruptedException {
      var command = new ArrayList<>(List.of(install.resolve("bin/swarmctl").toString()));
      command.addAll(List.of("--socket", node().home().adminSocket().toString()));
      command.addAll(List.of(arguments));
      ExternalCommand.run(command.toArray(String[]::new));
    }
  }

  /// @param directory an empty directory
  CheckCosts(Path directory) {
    this.directory = directory;
  }

  /// Starts the nodes, each with the hoster's zone.
  ///
  /// @param installs this build, optionally followed by the baseline
  void start(ClusterBenchCommand command, List<Path> installs)
      throws IOException, InterruptedException {
    var homes = command.homes(directory, installs.size());
    for (var install : installs) {
      int index = builds.size();
      int apiPort = command.bench.firstPort + API_PORT_OFFSET + index;
      var home =
          homes
              .get(index)
              .withExtraConfig("api: {enabled: true, addresses: ['127.0.0.1:" + apiPort + "']}\n");
      var cluster = BenchCluster.create(NodeLauncher.installed(install), List.of(home));
      builds.add(new Build(index, install, cluster, apiPort));
      cluster.edit(RecordEdits.create(GuardsBench.ZONE));
      cluster.edit(address(0));
    }
  }

  private static EditRequest address(int number) {
    return RecordEdits.address(GuardsBench.ZONE, HOST, number, Wait.COMMITTED);
  }

  void addCustomers(int count) throws IOException, InterruptedException {
    for (var build : builds) {
      GuardsBench.fill(build.cluster(), count, CUSTOMER);
    }
  }

  /// Adds aliases of the host to the hoster's own zone.
  void addAliases(int count) throws IOException, InterruptedException {
    var lines = new ArrayList<>(CUSTOMER.lines().toList());
    lines.addAll(List.of("ns1 60 A 192.0.2.1", HOST + " 60 A 10.0.0.0"));
    for (int i = 0; i < count; i++) {
      lines.add("alias%d 60 CNAME %s".formatted(i, HOST));
    }
    var file = Files.write(directory.resolve("aliases.zone"), lines);
    for (var build : builds) {
      build.swarmctl("zone", "import", GuardsBench.ZONE, file.toString(), "--yes");
    }
  }

  /// Measures UPDATE and the PowerDNS API, after as many rounds for the JIT compiler.
  void measurePrograms(int rounds) throws IOException, InterruptedException, StatusException {
    var updates = new ArrayList<UpdateClients>();
    var patches = new ArrayList<PdnsApiEditClient>();
    try {
      var updaters = new ArrayList<ClosedLoop.Writer>();
      for (var build : builds) {
        var admin = build.node().admin();
        build.cluster().edit(RecordEdits.create(UpdateClients.ZONE));
        admin.grant(Grant.Verb.UPDATE, "127.0.0.0/8");
        updates.add(new UpdateClients(build.node().home().dns()));
        updaters.add(updates.getLast().writer(0));
        patches.add(new PdnsApiEditClient(build.apiPort(), admin.createApiKey()));
      }
      for (int round = 0; round < 2 * rounds; round++) {
        for (var build : inTurn(round)) {
          double updateMillis = updaters.get(build.index()).edit(round) / 1e6;
          double patchMillis = patches.get(build.index()).writer(1).edit(round) / 1e6;
          if (round >= rounds) {
            add("update", build, updateMillis);
            add("pdns-patch", build, patchMillis);
          }
        }
      }
    } finally {
      updates.forEach(UpdateClients::close);
      patches.forEach(PdnsApiEditClient::close);
    }
    print();
  }

  /// Changes the host to which all aliases and customers refer. Its deletion breaks all of them.
  ///
  /// @param name the prefix of the cases
  void measureInteractive(String name, int rounds) throws IOException, InterruptedException {
    for (int round = 0; round < 2 * rounds; round++) {
      for (var build : inTurn(round)) {
        var node = build.node().admin();
        double deleteMillis =
            InteractiveEdit.time(node, RecordEdits.removeName(GuardsBench.ZONE, HOST));
        double addMillis = InteractiveEdit.time(node, address(1));
        double addressMillis = InteractiveEdit.time(node, address(2));
        if (round >= rounds) {
          add(name + "-add", build, addMillis);
          add(name + "-address", build, addressMillis);
          add(name + "-delete", build, deleteMillis);
        }
      }
    }
    for (var build : builds) {
      build.node().stop();
      build.node().start();
      build.cluster().awaitHealthy();
      add(name + "-first", build, InteractiveEdit.time(build.node().admin(), address(3)));
    }
    print();
  }

  /// Creates the customers' zones from files, and then adds a record to each.
  void measureApply(int zones) throws IOException, InterruptedException {
    apply("apply-new", zones, CUSTOMER);
    apply(
        "apply-changed", zones, CUSTOMER + "shop 60 CNAME " + HOST + "." + GuardsBench.ZONE + "\n");
    print();
  }

  private void apply(String name, int zones, String text) throws IOException, InterruptedException {
    var files = Files.createDirectories(directory.resolve("zones"));
    for (int i = 0; i < zones; i++) {
      Files.writeString(files.resolve("z" + i + ".example.zone"), text);
    }
    for (var build : builds) {
      for (var each : builds) {
        each.cluster().awaitIdle();
      }
      long startNanos = System.nanoTime();
      build.swarmctl("apply", files.toString(), "--yes");
      add(name, build, (System.nanoTime() - startNanos) / 1e6);
    }
  }

  /// Alternates the order, because the later node shares the machine with the earlier one's jobs.
  private List<Build> inTurn(int round) {
    return round % 2 == 0 ? builds : builds.reversed();
  }

  private void add(String name, Build build, double millis) {
    results
        .computeIfAbsent(name, _ -> builds.stream().map(_ -> new Measurements()).toList())
        .get(build.index())
        .add(millis);
  }

  private void print() {
    results.forEach((name, millis) -> {
      double own = millis.getFirst().median();
      double baseline = millis.getLast().median();
      var comparison =
          millis.size() == 1
              ? ""
              : " baseline_p50_ms=%.2f ratio=%.2f".formatted(baseline, baseline / own);
      System.out.printf("RESULT guards case=%s p50_ms=%.2f%s%n", name, own, comparison);
    });
    results.clear();
  }

  @Override
  public void close() {
    builds.forEach(build -> build.cluster().close());
  }
}
