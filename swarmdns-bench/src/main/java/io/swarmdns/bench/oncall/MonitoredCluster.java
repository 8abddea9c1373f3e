package io.swarmdns.bench.oncall;

import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A production-like cluster of three nodes in three regions, with metrics, rate limits, TLS and
/// backups. Node n1 also watches a zone file and imports its changes into the cluster. Each node
/// has its own network namespace and file system.
public final class MonitoredCluster implements AutoCloseable {
  static final int NODES = 3;

  /// The number that identifies the spare network namespace, which is used for an additional node
  /// or another DNS server.
  static final int SPARE = NODES + 1;

  static final String ZONE = "shop.test.";
  private static final BenchNodeConfig.Ports PORTS = new BenchNodeConfig.Ports(53, 7530);
  private static final int DISK_MEBIBYTES = 2_048;

  final Path directory;
  final NetworkNamespaces network;
  final BenchCluster processes = new BenchCluster();
  private final List<SmallDisk> disks = new ArrayList<>();
  private Path install;

  /// @param install the unpacked SwarmDNS archive from which the nodes are started
  public MonitoredCluster(Path directory, Path install) throws IOException, InterruptedException {
    this.directory = directory.toAbsolutePath();
    this.install = install;
    network = NetworkNamespaces.create(SPARE);
  }

  /// Returns a description of the missing prerequisite, or empty if this machine can run the
  /// cluster.
  public static Optional<String> missingPrerequisite() {
    return NetworkNamespaces.missingPrerequisite().or(Prometheus.PROGRAM::missing);
  }

  public void create() throws IOException, InterruptedException {
    for (int number = 1; number <= SPARE; number++) {
      disks.add(SmallDisk.mount(directory.resolve("disk" + number), DISK_MEBIBYTES));
      Files.createDirectories(files(number).resolve("zones"));
      Files.writeString(files(number).resolve("customers.db"), "saved with each backup\n");
      certify(number, Duration.ofDays(90));
    }
    Files.createDirectories(directory.resolve("vault"));
    Files.writeString(followedFile(), zoneText(Duration.ofDays(14)));
    for (int number = 1; number <= NODES; number++) {
      join(number);
    }
    processes.edit(RecordEdits.create(ZONE));
    var _ = BenchBackupRecipient.create(install, node(1), directory);
    ctl("backup now");
  }

  static String zoneText(Duration expire) {
    return "$TTL 60\n@ SOA ns host 1 10 10 %d 60\n@ NS ns\nns A 192.0.2.1\n"
        .formatted(expire.toSeconds());
  }

  /// Returns the directory of the files that the node's configuration refers to.
  Path files(int number) {
    return directory.resolve("etc" + number);
  }

  Path followedFile() {
    return files(1).resolve("zones/office.test.zone");
  }

  SmallDisk disk(int number) {
    return disks.get(number - 1);
  }

  /// Creates a self-signed certificate for the node's DNS over TLS service.
  void certify(int number, Duration life) throws IOException, InterruptedException {
    run(
        files(number),
        "openssl",
        "genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out tls.key");
    run(
        files(number),
        "openssl",
        "x509 -new -key tls.key -out tls.pem -subj /CN=ns.test -days " + life.toDays());
  }

  void join(int number) throws IOException, InterruptedException {
    var more =
        """
          region: region%1$d
          follow: %2$s
        zones: {directory: "%3$s/zones"}
        tls: {enabled: true, addresses: [%4$s], certificate: "%3$s/tls.pem", private-key: "%3$s/tls.key"}
        backup: {include: ["%3$s/customers.db"], vaults: ["%3$s/../vault"]}
        """
            .formatted(number, number == 1, files(number), network.address(number));
    var home =
        BenchNodeConfig.of(
            "n" + number, network.address(number), PORTS, directory.resolve("n" + number));
    var _ =
        processes.add(program(number), home.withData(disk(number).data()).withExtraConfig(more));
  }

  void remove(int number) throws IOException, InterruptedException {
    ctl("node drain n" + number + " --timeout 2m");
    processes.forget(node(number));
    ctl("node remove --yes n" + number);
  }

  /// @param before additional environment variables, optionally followed by a wrapper command
  private NodeLauncher program(int number, String... before) {
    return NodeLauncher.installed(install)
        .wrappedIn(List.of(before))
        .wrappedIn(
            List.of(
                "env",
                // less JIT compilation, because the nodes share one machine
                "SWARMDNS_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                "SWARMDNS_METRICS_ENABLED=true",
                "SWARMDNS_METRICS_ADDRESS=" + network.address(number),
                "SWARMDNS_RATE_LIMIT_ENABLED=true"))
        .wrappedIn(network.execPrefix(number));
  }

  /// Restarts a node and waits until the cluster is healthy.
  ///
  /// @param before additional environment variables, optionally followed by a wrapper command
  void restart(int number, String... before) throws IOException, InterruptedException {
    var node = node(number);
    var _ = node.stop();
    node.install(program(number, before));
    node.start();
    processes.awaitHealthy();
  }

  void restartAll() throws IOException, InterruptedException {
    for (int number = 1; number <= NODES; number++) {
      restart(number);
    }
  }

  void upgrade(Path next) throws IOException, InterruptedException {
    install = next;
    restartAll();
  }

  BenchNode node(int number) {
    return processes.nodes().stream()
        .filter(node -> node.name().equals("n" + number))
        .findFirst()
        .orElseThrow();
  }

  BenchNode leader() {
    return processes.leader().orElseThrow();
  }

  List<String> targets() {
    return processes.nodes().stream().map(node -> node.home().host() + ":9153").toList();
  }

  Prometheus startPrometheus() throws IOException, InterruptedException {
    return new Prometheus(directory.resolve("prometheus"), targets());
  }

  /// Runs `swarmctl` against the first running node.
  String ctl(String words) throws IOException, InterruptedException {
    return ctl(
        processes.nodes().stream().filter(BenchNode::isRunning).findFirst().orElseThrow(), words);
  }

  String ctl(BenchNode at, String words) throws IOException, InterruptedException {
    return run(
        directory,
        install.resolve("bin/swarmctl").toString(),
        words + " --socket " + directory.relativize(at.home().adminSocket()));
  }

  static String run(Path directory, String program, String words)
      throws IOException, InterruptedException {
    return ExternalCommand.run(
        directory,
        Stream.concat(Stream.of(program), Stream.of(words.split(" "))).toArray(String[]::new));
  }

  @Override
  public void close() throws IOException {
    processes.close();
    network.close();
    for (var disk : disks) {
      disk.close();
    }
  }
}
