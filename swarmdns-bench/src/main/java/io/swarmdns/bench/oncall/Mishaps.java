package io.swarmdns.bench.oncall;

import io.swarmdns.bench.swarm.Await;
import io.swarmdns.bench.swarm.Namespaces;
import io.swarmdns.bench.swarm.NodeProcess;
import io.swarmdns.bench.swarm.PacedQueries;
import io.swarmdns.bench.swarm.RecordEdits;
import io.swarmdns.bench.swarm.SwarmProcesses;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.ZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// All that is done to a [WatchedSwarm]. Nothing is done to n2 alone: it is asked for the status.
record Mishaps(WatchedSwarm swarm) {
  private static final Duration WEEKS = Duration.ofDays(14);

  /// Those of a round happen together: they do not hide each other, and alerts take their time.
  List<List<Mishap>> rounds() {
    var rounds = new ArrayList<>(List.of(ofService(), ofMachines()));
    ofNodes().forEach(mishap -> rounds.add(List.of(mishap)));
    return rounds;
  }

  private List<Mishap> ofService() {
    return List.of(
        new Mishap(
            "zone-file-broken", "ZoneRefused", "the file of office.test", this::breakZoneFile),
        new Mishap(
            "tls-certificate-ends",
            "TlsCertificateExpires",
            "certificate for clients ends",
            this::endCertificate),
        new Mishap("included-file-gone", "BackupFails", "customers.db", this::hideIncludedFile),
        new Mishap("secondary-gone", "SecondaryBehind", "has lacked changes", this::loseSecondary),
        new Mishap(
            "primary-gone",
            "PrimaryFails",
            "cannot be had from",
            () -> losePrimary("far.test", WEEKS)),
        new Mishap(
            "zone-about-to-expire",
            "ZonesExpireSoon",
            "soon.test.*cannot be had",
            () -> losePrimary("soon.test", Duration.ofHours(2))),
        new Mishap("disk-low", "DiskLow", "less than 64 MiB", () -> leaveOfDisk(3, 56)),
        new Mishap(
            "flood", "ManyLimited", "a flood of queries", () -> ask(3, WatchedSwarm.ZONE, 600)),
        new Mishap("zone-deleted", "Refused", "with REFUSED", this::deleteZone));
  }

  private List<Mishap> ofMachines() {
    return List.of(
        new Mishap("clock-wrong", "ClocksApart", "set the clock of n1", this::setClockWrong),
        new Mishap(
            "backups-not-set-up",
            "BackupsNotSetUp",
            "recipient alice",
            "no backups are made",
            this::endBackups),
        new Mishap(
            "zone-expired",
            "ZonesExpired",
            "old.test.*has expired",
            () -> losePrimary("old.test", Duration.ofMinutes(1))),
        new Mishap(
            "expired-zone-asked",
            "Servfail",
            "queries are answered with SERVFAIL",
            () -> ask(1, "old.test.", 20)),
        new Mishap("machine-stalls", "SlowAnswers", "wait longer than", this::stall),
        new Mishap(
            "stalled-node-flooded",
            "QueriesLost",
            "queries are lost",
            () -> ask(3, WatchedSwarm.ZONE, 1_500)));
  }

  private List<Mishap> ofNodes() {
    return List.of(
        new Mishap(
            "node-killed",
            "NodeDown",
            "member n3 .* is dead",
            "n3 has been silent",
            () -> kill(swarm.node(3))),
        new Mishap(
            "leader-killed",
            "NodeDown",
            "leads the swarm",
            "has been silent",
            () -> kill(swarm.leader())),
        new Mishap(
            "node-hangs",
            "NodeDown",
            "member n3 .* is dead",
            "n3 has been silent",
            () -> freeze(swarm.node(3))),
        new Mishap(
            "majority-lost",
            "NoLeader",
            "no leader of the swarm",
            "no zone can be changed",
            () -> kill(swarm.node(1), swarm.node(3))),
        new Mishap(
            "node-cut-off", "NodeSilent", "no leader of the swarm", "n3 is silent", this::cutOff),
        new Mishap(
            "log-port-closed", "NodeBehind", "may lack edits", "n3 is behind", this::closeLogPort),
        new Mishap("disk-full", "LogNotWell", "the disk is full", this::fillDisk),
        new Mishap(
            "no-room-for-backups",
            "BackupFails",
            "not (saved|backed up)",
            this::leaveNoRoomForBackups),
        new Mishap(
            "leaders-pause", "LeaderChangesOften", "leads the swarm", "TERM", this::pauseLeaders),
        new Mishap(
            "voter-removed",
            "TooFewVoters",
            "n3.*removed",
            "wanted nodes vote",
            this::removeVoter));
  }

  private AutoCloseable ask(int node, String zone, int perSecond) throws IOException {
    return PacedQueries.start(swarm.node(node).home().dns(), List.of(zone), perSecond);
  }

  private AutoCloseable breakZoneFile() throws Exception {
    reload(WatchedSwarm.zoneText(WEEKS) + "www A 2001:db8::80\n");
    return () -> reload(WatchedSwarm.zoneText(WEEKS));
  }

  private void reload(String text) throws Exception {
    Files.writeString(swarm.followedFile(), text);
    swarm.node(1).signal("HUP");
  }

  private AutoCloseable endCertificate() throws Exception {
    swarm.certify(3, Duration.ofDays(2));
    return () -> swarm.certify(3, Duration.ofDays(90));
  }

  private AutoCloseable hideIncludedFile() throws Exception {
    var file = swarm.files(3).resolve("customers.db");
    var moved = Files.move(file, file.resolveSibling("customers.db.tmp"));
    backUp();
    return () -> {
      Files.move(moved, file);
      backUp();
    };
  }

  private void backUp() throws Exception {
    swarm.node(2).admin().once(admin -> admin.backUpNow(BackupsRequest.getDefaultInstance()));
  }

  private AutoCloseable loseSecondary() throws Exception {
    var address = swarm.network.address(WatchedSwarm.SPARE) + ":5353";
    swarm.ctl("secondary add " + address);
    swarm.ctl("record set " + WatchedSwarm.ZONE + " new A 192.0.2.7");
    return () -> swarm.ctl("secondary remove " + address);
  }

  private AutoCloseable losePrimary(String zone, Duration expire) throws Exception {
    var address = swarm.network.address(WatchedSwarm.SPARE);
    int port = FreePort.choose();
    var home = Files.createDirectories(swarm.directory.resolve(zone));
    var file = Files.writeString(home.resolve("zone"), WatchedSwarm.zoneText(expire));
    var command = new ArrayList<>(swarm.network.inside(WatchedSwarm.SPARE));
    command.addAll(new Nsd().prepare(home, port, List.of(new ZoneFile(zone, file))));
    command.addAll(List.of("-a", address + "@" + port));
    Files.writeString(
        home.resolve("nsd.conf"), "  provide-xfr: 0.0.0.0/0 NOKEY\n", StandardOpenOption.APPEND);
    var log = home.resolve("log");
    var primary =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Await.until(
          "NSD runs", SwarmProcesses.PATIENCE, () -> Files.readString(log).contains("nsd started"));
      swarm.ctl("zone create " + zone + " --from " + address + ":" + port);
    } finally {
      primary.destroy();
      primary.waitFor();
    }
    return () -> swarm.ctl("zone release " + zone);
  }

  private AutoCloseable leaveOfDisk(int node, long mebibytes) throws Exception {
    var disk = swarm.disk(node).data().resolveSibling(".");
    long bytes = Files.getFileStore(disk).getUsableSpace() - (mebibytes << 20);
    WatchedSwarm.run(disk, "fallocate", "-l " + bytes + " core.4711");
    return () -> Files.delete(disk.resolve("core.4711"));
  }

  private AutoCloseable fillDisk() throws IOException {
    swarm.disk(3).fill();
    return swarm.disk(3)::free;
  }

  private AutoCloseable deleteZone() throws Exception {
    swarm.processes.edit(RecordEdits.create("blog.test."));
    swarm.ctl("zone delete --yes blog.test");
    return ask(1, "blog.test.", 50);
  }

  private AutoCloseable setClockWrong() throws Exception {
    // Not by the command faketime, which would stay between the node and its signals.
    var library =
        WatchedSwarm.run(swarm.directory, "faketime", "-m -f +0 printenv LD_PRELOAD").strip();
    swarm.restart(
        1,
        "LD_PRELOAD=" + library,
        "FAKETIME=+4m",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0");
    return () -> swarm.restart(1);
  }

  private AutoCloseable endBackups() throws Exception {
    swarm.ctl("backup recipients remove alice");
    return () -> swarm.ctl("backup recipients add alice alice.pub");
  }

  /// As under a container's limit, and with the socket buffers of a machine that nobody has tuned.
  private AutoCloseable stall() throws Exception {
    swarm.restart(3, "SWARMDNS_LISTEN_RECEIVE_BUFFER=64KiB");
    var queries = ask(3, WatchedSwarm.ZONE, 150);
    var node = swarm.node(3);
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

  private static AutoCloseable kill(NodeProcess... nodes) throws InterruptedException {
    for (var node : nodes) {
      node.kill();
    }
    return () -> {
      for (var node : nodes) {
        node.start();
      }
    };
  }

  private static AutoCloseable freeze(NodeProcess node) throws Exception {
    node.signal("STOP");
    return () -> node.signal("CONT");
  }

  private AutoCloseable cutOff() throws Exception {
    swarm.network.cut(3, Namespaces.Direction.BOTH);
    return () -> swarm.network.heal(3);
  }

  private AutoCloseable closeLogPort() throws Exception {
    swarm.restart(3); // so that it does not lead
    swarm.network.in(
        3,
        "nft",
        "table ip swarm { chain in { type filter hook input priority 0; tcp dport 7532 drop; }; }");
    for (int i = 0; i < 1_100; i++) {
      swarm.processes.edit(RecordEdits.address(WatchedSwarm.ZONE, "busy", i, Wait.COMMITTED));
    }
    return () -> swarm.network.heal(3);
  }

  /// There is enough for edits.
  private AutoCloseable leaveNoRoomForBackups() throws Exception {
    var mends = List.of(leaveOfDisk(1, 28), leaveOfDisk(2, 28), leaveOfDisk(3, 28));
    backUp();
    return () -> {
      for (var mend : mends) {
        mend.close();
      }
      backUp();
    };
  }

  private AutoCloseable pauseLeaders() throws Exception {
    for (int i = 0; i < 6; i++) {
      try (var _ = freeze(swarm.leader())) {
        Thread.sleep(Duration.ofSeconds(2));
      }
      Thread.sleep(Duration.ofSeconds(6));
      swarm.processes.awaitWhole();
    }
    return () -> {};
  }

  private AutoCloseable removeVoter() throws Exception {
    swarm.remove(3);
    return () -> swarm.join(3);
  }
}
