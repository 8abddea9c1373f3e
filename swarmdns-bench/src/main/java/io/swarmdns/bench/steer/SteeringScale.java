package io.swarmdns.bench.steer;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.failover.SteeredNames;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.system.pki.PemBlocks;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.transport.tls.SelfSignedCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures the failover of a pool with one name and with 10,000 names, and the CPU time of 5,000
/// health checks. One node checks nginx, and has Knot DNS as its secondary server.
final class SteeringScale {
  private static final Program NGINX = new Program("nginx", "nginx");
  private static final String HOST = "www.steering.test";
  private static final List<SteeredNames> ZONES =
      List.of(new SteeredNames("one", 1), new SteeredNames("many", 10_000));
  private static final int ROUNDS = 3;
  private static final int POOLS = 50;
  private static final int TARGETS = 100;
  private static final Duration WARM_UP = Duration.ofSeconds(60);
  private static final Duration MEASURED = Duration.ofSeconds(30);

  private final SteeringSoak command;
  private final Path home;

  /// The first three octets of all addresses, with the final dot.
  private final String network;

  private final List<String> targets;
  private final InetSocketAddress secondary;
  private final int httpPort;
  private final int httpsPort;

  SteeringScale(SteeringSoak command) throws IOException {
    this.command = command;
    home = command.bench.freshDirectory("steering-scale");
    network = command.prefix.substring(0, command.prefix.lastIndexOf('.') + 1);
    targets = IntStream.rangeClosed(1, TARGETS).mapToObj(i -> network + (100 + i)).toList();
    secondary = new InetSocketAddress(command.prefix + 2, command.bench.firstPort);
    httpPort = command.bench.firstPort + 1;
    httpsPort = command.bench.firstPort + 2;
  }

  static Optional<String> missingPrerequisite() {
    return NGINX.missing().or(Knot.PROGRAM::missing);
  }

  void run()
      throws IOException, InterruptedException, ExecutionException, GeneralSecurityException {
    var health =
        "health:\n  allow-networks: [%s0/24]\n  ca-file: \"%s\"\n"
            .formatted(network, home.resolve("cert.pem"));
    var config = command.homes(home, 1).getFirst().withExtraConfig(health);
    try (var _ = startNginx();
        var cluster = BenchCluster.create(command.program(), List.of(config))) {
      var node = cluster.node(0);
      createZones(cluster);
      try (var _ = startKnot(node)) {
        for (int round = 0; round < ROUNDS; round++) {
          for (var zone : ZONES) {
            failOver(node, zone);
          }
        }
      }
      for (var zone : ZONES) {
        cluster.edit(RecordEdits.remove(zone.origin()));
        command.swarmctl(node, "pool", "delete", zone.pool());
      }
      measureChecks(node, "http", httpPort);
      measureChecks(node, "https", httpsPort);
    }
  }

  /// A check of `/POOL` at an address fails while the file `POOL-ADDRESS` exists. Each request adds
  /// one byte to `passed.log` or `failed.log`.
  private PeerProcess startNginx()
      throws IOException, InterruptedException, GeneralSecurityException {
    var key = SelfSignedCertificate.generate(HOST);
    Files.writeString(
        home.resolve("key.pem"), PemBlocks.write("PRIVATE KEY", key.key().getEncoded()));
    Files.writeString(
        home.resolve("cert.pem"),
        PemBlocks.write("CERTIFICATE", key.chain().getFirst().getEncoded()));
    var listeners =
        targets.stream()
            .map(it -> "listen %s:%d; listen %s:%d ssl;".formatted(it, httpPort, it, httpsPort))
            .collect(Collectors.joining("\n"));
    Files.writeString(
        home.resolve("nginx.conf"),
        """
        daemon off;
        master_process off;
        pid nginx.pid;
        events { worker_connections 1000; }
        http {
          log_format count "";
          server {
            %s
            ssl_protocols TLSv1.2 TLSv1.3;
            ssl_certificate cert.pem;
            ssl_certificate_key key.pem;
            access_log passed.log count;
            location / {
              if (-f "%s$uri-$server_addr") {
                access_log failed.log count;
                return 500;
              }
              return 200 "ok";
            }
          }
        }
        """
            .formatted(listeners, home));
    var nginx =
        PeerProcess.start(
            home.resolve("nginx.log"),
            List.of(NGINX.path(), "-e", "stderr", "-p", home.toString(), "-c", "nginx.conf"));
    nginx.await(() -> new Socket(targets.getLast(), httpsPort).close());
    return nginx;
  }

  private PeerProcess startKnot(BenchNode node) throws IOException {
    var text =
        """
        server:
            listen: %2$s@%3$d
            rundir: "%1$s"
        database:
            storage: "%1$s"
        log:
          - target: stderr
            any: info
        remote:
          - id: primary
            address: %4$s@%3$d
            via: %2$s
        acl:
          - id: loopback
            address: 127.0.0.0/8
            action: notify
        template:
          - id: default
            storage: "%1$s"
            zonefile-sync: -1
            master: primary
            acl: loopback
        zone:
        """
            .formatted(home, secondary.getHostString(), secondary.getPort(), node.home().host());
    var zones = ZONES.stream().map(zone -> "  - domain: " + zone.origin() + "\n");
    var file =
        Files.writeString(home.resolve("knot.conf"), text + zones.collect(Collectors.joining()));
    return PeerProcess.start(
        home.resolve("knot.log"), List.of(Knot.PROGRAM.path(), "-c", file.toString()));
  }

  private void createZones(BenchCluster cluster) throws IOException, InterruptedException {
    var node = cluster.node(0);
    var pools = ZONES.stream().map(SteeredNames::pool).toList();
    applyPools(node, pools, 2, "http", httpPort, "interval: 1s, rise: 1, fall: 1");
    for (var zone : ZONES) {
      var file = Files.writeString(node.home().directory().resolve("zone"), zone.zoneText());
      command.swarmctl(node, "zone", "import", zone.origin(), file.toString(), "--yes");
      command.swarmctl(node, "zone", "sign", zone.origin());
      command.swarmctl(
          node, "grant", "transfer", zone.origin(), "--from", secondary.getHostString());
      var _ = zone.awaitServed(node.home().dns(), Set.copyOf(targets.subList(0, 2)));
    }
    command.swarmctl(
        node, "secondary", "add", secondary.getHostString() + ":" + secondary.getPort());
  }

  private void applyPools(
      BenchNode node, List<String> pools, int size, String scheme, int port, String timing)
      throws IOException, InterruptedException {
    var members = targets.stream().limit(size).map(it -> "{address: " + it + "}").toList();
    var yaml = new StringBuilder("pools:\n");
    for (var pool : pools) {
      var url = "%s://%s:%d/%s".formatted(scheme, HOST, port, pool);
      yaml.append(
          "- {name: %s, targets: %s, check: {url: '%s', %s}}\n"
              .formatted(pool, members, url, timing));
    }
    command.swarmctl(
        node, "apply", Files.writeString(home.resolve("pools.yaml"), yaml).toString(), "--yes");
  }

  /// The times start at the failed check, so that the phase of the check does not affect them.
  private void failOver(BenchNode node, SteeredNames zone)
      throws IOException, InterruptedException, ExecutionException {
    var both = Set.copyOf(targets.subList(0, 2));
    var survivor = Set.of(targets.get(1));
    var _ = zone.awaitServed(secondary, both);
    var log = home.resolve("failed.log");
    long failures = Files.size(log);
    var marker = Files.createFile(home.resolve(zone.pool() + "-" + targets.getFirst()));
    Await.until("a check fails", BenchCluster.TIMEOUT, () -> Files.size(log) > failures);
    var failed = Files.getLastModifiedTime(log).toInstant();
    try (var thread = Executors.newSingleThreadExecutor()) {
      var transferred = thread.submit(() -> zone.awaitServed(secondary, survivor));
      var answered = zone.awaitServed(node.home().dns(), survivor);
      System.out.printf(
          "RESULT steering case=failover names=%d answers_ms=%d secondary_ms=%d%n",
          zone.count(),
          Duration.between(failed, answered).toMillis(),
          Duration.between(failed, transferred.get()).toMillis());
    }
    Files.delete(marker);
    var _ = zone.awaitServed(secondary, both);
  }

  private void measureChecks(BenchNode node, String scheme, int port)
      throws IOException, InterruptedException {
    var pools = IntStream.range(0, POOLS).mapToObj(i -> "p" + i).toList();
    applyPools(node, pools, TARGETS, scheme, port, "interval: 10s");
    Thread.sleep(WARM_UP);
    var log = home.resolve("passed.log");
    long passedBefore = Files.size(log);
    long microsBefore = node.cpuMicros();
    Thread.sleep(MEASURED);
    long micros = node.cpuMicros() - microsBefore;
    long passed = Files.size(log) - passedBefore;
    System.out.printf(
        "RESULT steering case=%s checks=%d probes_per_s=%d cpu_us_per_probe=%d core_percent=%.1f aim_percent=15%n",
        scheme,
        POOLS * TARGETS,
        passed / MEASURED.toSeconds(),
        micros / Math.max(1, passed),
        micros / 10.0 / MEASURED.toMillis());
  }
}
