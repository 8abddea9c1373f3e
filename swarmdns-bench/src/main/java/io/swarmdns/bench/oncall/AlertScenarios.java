package io.swarmdns.bench.oncall;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The faults that are injected into a [MonitoredCluster]. The test normally runs `swarmctl status`
/// on node n2, so no scenario targets n2 by name.
record AlertScenarios(MonitoredCluster cluster) {
  private static final Duration WEEKS = Duration.ofDays(14);

  /// Returns the scenarios, grouped into rounds. Alerts are slow to fire, so faults that do not
  /// mask each other run together in one round.
  List<List<AlertScenario>> rounds() {
    var rounds = new ArrayList<>(List.of(serviceScenarios(), hostScenarios()));
    nodeScenarios().forEach(scenario -> rounds.add(List.of(scenario)));
    return rounds;
  }

  private List<AlertScenario> serviceScenarios() {
    return List.of(
        new AlertScenario(
            "zone-file-broken", "ZoneRefused", "zone file of office.test", this::breakZoneFile),
        new AlertScenario(
            "tls-certificate-ends",
            "TlsCertificateExpires",
            "TLS certificate .* expired at",
            this::expireCertificate),
        new AlertScenario(
            "included-file-gone", "BackupFails", "customers.db", this::hideIncludedFile),
        new AlertScenario(
            "secondary-gone", "SecondaryBehind", "has been out of date", this::loseSecondary),
        new AlertScenario(
            "primary-gone",
            "PrimaryFails",
            "cannot refresh zone",
            () -> losePrimary("far.test", WEEKS)),
        new AlertScenario(
            "zone-about-to-expire",
            "ZonesExpireSoon",
            "cannot refresh zone soon.test",
            () -> losePrimary("soon.test", Duration.ofHours(2))),
        new AlertScenario("disk-low", "DiskLow", "less than 64 MiB", () -> limitFreeSpace(3, 56)),
        new AlertScenario(
            "flood",
            "ManyLimited",
            "response rate limiting is dropping",
            () -> startQueries(3, MonitoredCluster.ZONE, 600)),
        new AlertScenario("zone-deleted", "Refused", "with REFUSED", this::deleteZone));
  }

  private List<AlertScenario> hostScenarios() {
    return List.of(
        new AlertScenario("clock-wrong", "ClocksApart", "the clock of n1 is", this::skewClock),
        new AlertScenario(
            "backups-not-set-up",
            "BackupsNotSetUp",
            "recipient alice",
            "backups are not set up",
            this::disableBackups),
        new AlertScenario(
            "zone-expired",
            "ZonesExpired",
            "old.test.*(has expired|expired at)",
            () -> losePrimary("old.test", Duration.ofMinutes(1))),
        new AlertScenario(
            "expired-zone-asked",
            "Servfail",
            "queries are answered with SERVFAIL",
            () -> startQueries(1, "old.test.", 20)),
        new AlertScenario("machine-stalls", "SlowAnswers", "wait longer than", this::stall),
        new AlertScenario(
            "stalled-node-flooded",
            "QueriesLost",
            "queries are being dropped",
            () -> startQueries(3, MonitoredCluster.ZONE, 1_500)));
  }

  private List<AlertScenario> nodeScenarios() {
    return List.of(
        new AlertScenario(
            "node-killed",
            "NodeDown",
            "member n3 .* was declared dead",
            "n3 is unreachable.",
            () -> kill(cluster.node(3))),
        new AlertScenario(
            "leader-killed",
            "NodeDown",
            "leads the (swarm|cluster)",
            " is unreachable.",
            () -> kill(cluster.leader())),
        new AlertScenario(
            "node-hangs",
            "NodeDown",
            "member n3 .* was declared dead",
            "n3 is unreachable.",
            () -> freeze(cluster.node(3))),
        new AlertScenario(
            "majority-lost",
            "NoLeader",
            "no leader of the (swarm|cluster)",
            "cannot accept changes, because",
            () -> kill(cluster.node(1), cluster.node(3))),
        new AlertScenario(
            "node-cut-off",
            "NodeSilent",
            "no leader of the (swarm|cluster)",
            "n3 is unreachable",
            this::partition),
        new AlertScenario(
            "log-port-closed",
            "NodeBehind",
            "may lack edits",
            "n3 is catching up",
            this::closeLogPort),
        new AlertScenario("disk-full", "LogNotWell", "the disk is full", this::fillDisk),
        new AlertScenario(
            "no-room-for-backups",
            "BackupFails",
            "not (saved|backed up)",
            this::exhaustBackupSpace),
        new AlertScenario(
            "leaders-pause",
            "LeaderChangesOften",
            "leads the (swarm|cluster)",
            "TERM",
            this::pauseLeaders),
        new AlertScenario(
            "voter-removed",
            "TooFewVoters",
            "n3.*removed",
            "of the desired .* voters",
            this::removeVoter));
  }

  private AutoCloseable startQueries(int node, String zone, int perSecond) throws IOException {
    return PacedQueries.start(cluster.node(node).home().dns(), List.of(zone), perSecond);
  }

  private AutoCloseable breakZoneFile() throws Exception {
    reload(MonitoredCluster.zoneText(WEEKS) + "www A 2001:db8::80\n");
    return () -> reload(MonitoredCluster.zoneText(WEEKS));
  }

  private void reload(String text) throws Exception {
    Files.writeString(cluster.followedFile(), text);
    cluster.node(1).signal("HUP");
  }

  private AutoCloseable expireCertificate() throws Exception {
    cluster.certify(3, Duration.ZERO);
    return () -> cluster.certify(3, Duration.ofDays(90));
  }

  private AutoCloseable hideIncludedFile() throws Exception {
    var file = cluster.files(3).resolve("customers.db");
    var moved = Files.move(file, file.resolveSibling("customers.db.tmp"));
    backUp();
    return () -> {
      Files.move(moved, file);
      backUp();
    };
  }

  private void backUp() throws Exception {
    cluster
        .node(2)
        .admin()
        .callWhenSupported(admin -> admin.backUpNow(BackupsRequest.getDefaultInstance()));
  }

  private AutoCloseable loseSecondary() throws Exception {
    var address = cluster.network.address(MonitoredCluster.SPARE) + ":5353";
    cluster.ctl("secondary add " + address);
    cluster.ctl("record set " + MonitoredCluster.ZONE + " new A 192.0.2.7");
    return () -> cluster.ctl("secondary remove " + address);
  }

  private AutoCloseable losePrimary(String zone, Duration expire) throws Exception {
    var address = cluster.network.address(MonitoredCluster.SPARE);
    int port = FreePort.choose();
    var home = Files.createDirectories(cluster.directory.resolve(zone));
    var file = Files.writeString(home.resolve("zone"), MonitoredCluster.zoneText(expire));
    var command = new ArrayList<>(cluster.network.execPrefix(MonitoredCluster.SPARE));
    command.addAll(new Nsd().prepare(home, port, List.of(new TestZoneFile(zone, file))));
    command.addAll(List.of("-a", address + "@" + port));
    Files.writeString(
        home.resolve("nsd.conf"), "  provide-xfr: 0.0.0.0/0 NOKEY\n", StandardOpenOption.APPEND);
    var log = home.resolve("log");
    var primary =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Await.until(
          "NSD has started",
          BenchCluster.TIMEOUT,
          () -> Files.readString(log).contains("nsd started"));
      cluster.ctl("zone create " + zone + " --from " + address + ":" + port);
    } finally {
      primary.destroy();
      primary.waitFor();
    }
    return () -> cluster.ctl("zone release " + zone);
  }

  private AutoCloseable limitFreeSpace(int node, long mebibytes) throws Exception {
    var disk = cluster.disk(node).data().resolveSibling(".");
    long bytes = Files.getFileStore(disk).getUsableSpace() - (mebibytes << 20);
    MonitoredCluster.run(disk, "fallocate", "-l " + bytes + " core.4711");
    return () -> Files.delete(disk.resolve("core.4711"));
  }

  private AutoCloseable fillDisk() throws IOException {
    cluster.disk(3).fill();
    return cluster.disk(3)::free;
  }

  private AutoCloseable deleteZone() throws Exception {
    cluster.processes.edit(RecordEdits.create("blog.test."));
    cluster.ctl("zone delete --yes blog.test");
    return startQueries(1, "blog.test.", 50);
  }

  private AutoCloseable skewClock() throws Exception {
    // Preload the library directly. The faketime command would remain as the node's parent process
    // and intercept signals meant for the node.
    var library =
        MonitoredCluster.run(cluster.directory, "faketime", "-m -f +0 printenv LD_PRELOAD").strip();
    cluster.restart(
        1,
        "LD_PRELOAD=" + library,
        "FAKETIME=+4m",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0");
    return () -> cluster.restart(1);
  }

  private AutoCloseable disableBackups() throws Exception {
    cluster.ctl("backup recipients remove alice");
    return () -> cluster.ctl("backup recipients add alice alice.pub");
  }

  /// Repeatedly suspends a node, as a container's CPU limit would. The node is first restarted with
  /// a small socket receive buffer, as on a machine with default kernel settings.
  private AutoCloseable stall() throws Exception {
    cluster.restart(3, "SWARMDNS_LISTEN_RECEIVE_BUFFER=64KiB");
    var queries = startQueries(3, MonitoredCluster.ZONE, 150);
    var node = cluster.node(3);
    var stalls =
        new ProcessBuilder(
                "sh",
                "-c",
                "while kill -STOP $0; do sleep 0.2; kill -CONT $0; sleep 0.2; done",
                "" + node.pid())
            .start();
    return () -> {
      stalls.destroyForcibly().waitFor();
      node.signal("CONT");
      queries.close();
    };
  }

  private static AutoCloseable kill(BenchNode... nodes) throws InterruptedException {
    for (var node : nodes) {
      node.kill();
    }
    return () -> {
      for (var node : nodes) {
        node.start();
      }
    };
  }

  private static AutoCloseable freeze(BenchNode node) throws Exception {
    node.signal("STOP");
    return () -> node.signal("CONT");
  }

  private AutoCloseable partition() throws Exception {
    cluster.network.partition(3, NetworkNamespaces.Direction.BOTH);
    return () -> cluster.network.heal(3);
  }

  private AutoCloseable closeLogPort() throws Exception {
    cluster.restart(3); // ensures that this node is not the leader
    cluster.network.runIn(
        3,
        "nft",
        "table ip swarm { chain in { type filter hook input priority 0; tcp dport 7532 drop; }; }");
    for (int i = 0; i < 1_100; i++) {
      cluster.processes.edit(RecordEdits.address(MonitoredCluster.ZONE, "busy", i, Wait.COMMITTED));
    }
    return () -> cluster.network.heal(3);
  }

  /// Leaves enough disk space for edits, but not for backups.
  private AutoCloseable exhaustBackupSpace() throws Exception {
    var repairs = List.of(limitFreeSpace(1, 28), limitFreeSpace(2, 28), limitFreeSpace(3, 28));
    backUp();
    return () -> {
      for (var repair : repairs) {
        repair.close();
      }
      backUp();
    };
  }

  private AutoCloseable pauseLeaders() throws Exception {
    for (int i = 0; i < 6; i++) {
      try (var _ = freeze(cluster.leader())) {
        Thread.sleep(Duration.ofSeconds(2));
      }
      Thread.sleep(Duration.ofSeconds(6));
      cluster.processes.awaitHealthy();
    }
    return () -> {};
  }

  private AutoCloseable removeVoter() throws Exception {
    cluster.remove(3);
    return () -> cluster.join(3);
  }
}
