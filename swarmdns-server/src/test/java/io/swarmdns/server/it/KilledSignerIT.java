package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/// Leaders die while they sign a zone of 2.1 million records, and while they bring it to the
/// others: the next one signs it. No node ever has a part of that, and BIND takes the result.
///
/// `-Dsigning.delegations=100000` for a smaller zone.
@Tag("long")
@Timeout(3_600)
final class KilledSignerIT {
  private static final int DELEGATIONS = Integer.getInteger("signing.delegations", 1_000_000);
  private static final int HOSTS = DELEGATIONS / 20;
  private static final String ZONE = "large.test.";
  private static final Program VERIFIER = new Program("dnssec-verify", "bind9-utils");
  private static final Program DIG = new Program("dig", "bind9-dnsutils");

  @TempDir private Path directory;
  private List<Daemon> nodes = List.of();

  @Test
  void theNextLeaderSignsWhatTheLastHasNotFinished() throws Exception {
    for (var program : List.of(VERIFIER, DIG)) {
      program.assumeInstalled();
    }
    try (var swarm = new Daemons()) {
      var first = swarm.found("n1");
      nodes = List.of(first, swarm.join(first, "n2"), swarm.join(first, "n3"));
      swarm.until("all are ready", () -> nodes.stream().allMatch(Daemon::isReady));
      first.ctl("grant", "transfer", ZONE, "--from", "127.0.0.0/8").mustSucceed();
      first.ctl("zone", "import", ZONE, text().toString()).mustSucceed();
      swarm.until("it is to be signed", () -> first.ctl("zone", "sign", ZONE).code() == 0);

      swarm.until(
          "the leader is signing",
          () ->
              first
                  .ctl("record", "set", ZONE, "probe", "TXT", "x", "--timeout", "1s")
                  .text()
                  .contains("being signed as a whole"));
      replaceLeader(swarm);
      var leader = leader(swarm);
      patiently(swarm, "the signed zone is on its way", () -> isSending(leader) || signed() > 0);
      replaceLeader(swarm);
      patiently(swarm, "all have the signed zone", () -> signed() == nodes.size());

      for (var node : nodes) { // one that is behind answers with what the others have
        patiently(
            swarm,
            "it has the zone itself",
            () -> node.isReady() && node.ctl("zone", "history", ZONE).text().contains("signed"));
      }
      var history = alive().ctl("zone", "history", ZONE).mustSucceed();
      assertEquals(1, history.lines().filter(line -> line.contains("signed")).count(), history);
      var zone = transfer(first);
      VERIFIER.run(directory, List.of("-z", "-o", ZONE, zone.toString())).mustSucceed();
      for (var node : nodes.subList(1, nodes.size())) {
        assertEquals(-1, Files.mismatch(zone, transfer(node)), node::name);
      }
    }
  }

  private Path text() throws IOException {
    var file = directory.resolve("text");
    try (var out = Files.newBufferedWriter(file)) {
      out.write("$TTL 3600\n@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\n");
      out.write("ns1 A 192.0.2.1\n");
      for (int i = 0; i < HOSTS; i++) {
        out.write("h" + i + " A 192.0.2." + i % 256 + "\n");
      }
      for (int i = 0; i < DELEGATIONS; i++) {
        out.write("d" + i + " NS ns1.hoster" + i % 5000 + ".example.\n");
        out.write("d" + i + " NS ns2.hoster" + i % 5000 + ".example.\n");
      }
    }
    return file;
  }

  /// Longer than a call may take: it may be a slow machine, and a large zone.
  private static void patiently(Daemons swarm, String what, Callable<Boolean> condition)
      throws Exception {
    Poll.until(() -> what + "\n" + swarm.logs(), Duration.ofMinutes(30), condition::call);
  }

  private Daemon alive() {
    return nodes.stream().filter(Daemon::isAlive).findFirst().orElseThrow();
  }

  private Daemon leader(Daemons swarm) throws Exception {
    swarm.until("somebody leads", () -> !swarm.leader(alive()).isEmpty());
    return swarm.named(swarm.leader(alive()));
  }

  private void replaceLeader(Daemons swarm) throws Exception {
    var leader = leader(swarm);
    assertEquals(0, signed(), "the zone was signed before a leader could die: take a larger one");
    leader.kill();
    swarm.until(
        "another one leads", () -> !List.of("", leader.name()).contains(swarm.leader(alive())));
    leader.start();
    swarm.until("it is back", leader::isReady);
  }

  /// How many nodes answer with the signed zone; each has all of it, or nothing.
  private int signed() throws IOException {
    int signed = 0;
    for (var node : nodes) {
      var keys = node.ask(ZONE, Type.DNSKEY);
      if (keys.isPresent() && !keys.get().isEmpty()) {
        signed++;
        assertTrue(node.ask("d" + (DELEGATIONS - 1) + "." + ZONE, Type.NSEC).isPresent());
      }
    }
    return signed;
  }

  /// Whether a node has a zone in a file that is on its way into the log. That has no name, but is
  /// among what its process has open.
  private static boolean isSending(Daemon node) throws IOException {
    var uploads = node.data().resolve("uploads") + "/";
    for (var process : ProcessHandle.current().children().toList()) {
      try (var open = Files.list(Path.of("/proc", "" + process.pid(), "fd"))) {
        for (var file : open.toList()) {
          if (Files.readSymbolicLink(file).toString().startsWith(uploads)) {
            return true;
          }
        }
      } catch (NoSuchFileException _) {
        // closed meanwhile
      }
    }
    return false;
  }

  private Path transfer(Daemon node) throws Exception {
    var zone = directory.resolve(node.name()).toFile();
    var server = node.dns();
    var command =
        List.of(
            DIG.path(),
            "@" + server.getAddress().getHostAddress(),
            "-p",
            "" + server.getPort(),
            "+onesoa",
            "+noall",
            "+answer",
            ZONE,
            "AXFR");
    assertEquals(0, new ProcessBuilder(command).redirectOutput(zone).start().waitFor());
    assertTrue(zone.length() > 100L * DELEGATIONS, "a whole zone");
    return zone.toPath();
  }
}
