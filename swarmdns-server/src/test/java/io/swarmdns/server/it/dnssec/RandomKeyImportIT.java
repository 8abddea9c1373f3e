package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.GeneratedConfigPeer.Kind;
import io.swarmdns.server.it.SignedZoneCopy;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ExternalVerifier;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSEC3Record;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Imports random zones that BIND, ldns, Knot DNS and PowerDNS have signed with random key layouts.
/// Each zone is changed and validated repeatedly, and then exported to BIND, Knot DNS or PowerDNS.
/// The parent's DS records never change, so the zone must validate against them throughout.
///
/// Set `-Dimport.seeds=500` for a longer run, as `scripts/soak signing` does.
final class RandomKeyImportIT {
  private static final int SEEDS = Integer.getInteger("import.seeds", 3);
  private static final long FIRST_SEED = Long.getLong("import.seed", 1);
  private static final int CHANGES = Integer.getInteger("import.changes", 2);
  private static final int ZONES_PER_CLUSTER = 50;
  private static final int THREADS = 4;
  private static final List<Kind> NEXT_SERVERS = List.of(Kind.bind, Kind.knot, Kind.pdns);

  @TempDir private Path directory;
  private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
  private final Map<MigratingZone, Kind> destinations = new ConcurrentHashMap<>();
  private final Map<MigratingZone, SignedZoneCopy> exports = new ConcurrentHashMap<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  @FunctionalInterface
  private interface Step {
    void run(MigratingZone zone) throws Exception;
  }

  @Test
  void importedZonesStayValidThroughChangesAndAnExport() throws Exception {
    NEXT_SERVERS.forEach(kind -> kind.program().assumeInstalled());
    Stream.of(ExternalVerifier.values()).forEach(each -> each.program().assumeInstalled());
    ValidatingResolver.Kind.UNBOUND.program().assumeInstalled();
    for (int done = 0; done < SEEDS; done += ZONES_PER_CLUSTER) {
      var zones = new ArrayList<MigratingZone>();
      for (int i = done; i < Math.min(SEEDS, done + ZONES_PER_CLUSTER); i++) {
        zones.add(new MigratingZone(FIRST_SEED + i, directory));
      }
      migrate(zones);
      System.out.println(counts + ", failures: " + failures);
    }
    assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
  }

  private void migrate(List<MigratingZone> all) throws Exception {
    List<MigratingZone> zones;
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      cluster.await("the node is ready", node::isReady);
      for (var right : List.of("transfer", "update")) {
        node.ctl("grant", right, "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
      }
      zones = forEach(all, "import", zone -> importAndChange(zone, node));
      resolve(zones, node.dns());
      zones = forEach(zones, "export", zone -> export(zone, node));
    }
    for (var kind : NEXT_SERVERS) {
      moveOut(zones.stream().filter(zone -> destinations.get(zone) == kind).toList(), kind);
    }
  }

  /// Runs a step for each zone, records the failures, and returns the zones that have passed.
  private List<MigratingZone> forEach(List<MigratingZone> zones, String name, Step step) {
    var passed = new ConcurrentLinkedQueue<MigratingZone>();
    try (var workers = Executors.newFixedThreadPool(THREADS)) {
      for (var zone : zones) {
        workers.execute(() -> {
          try {
            step.run(zone);
            passed.add(zone);
            count(name);
          } catch (Exception | AssertionError e) {
            failures.add(name + " failed for " + zone + ": " + e);
          }
        });
      }
    }
    return List.copyOf(passed);
  }

  private void count(String name) {
    counts.merge(name, 1, Integer::sum);
  }

  private void importAndChange(MigratingZone zone, TestNode node) throws Exception {
    zone.signAndImport(node);
    SignedZoneCopy content;
    int changes = 0;
    do {
      zone.change(node.dns());
      content = zone.validate(node.dns());
      assertEquals(zone.keys(), content.keys());
      count("validated changes");
    } while (++changes < CHANGES);
    var file = Files.writeString(zone.directory().path().resolve("changed"), content.text());
    for (var verifier : ExternalVerifier.values()) {
      if (verifier != ExternalVerifier.KNOT || zone.suitsKzonecheck()) {
        assertEquals(Optional.empty(), verifier.rejection(zone.name(), file));
        count(verifier.program().name());
      }
    }
  }

  private static TestZoneFile exportedFile(MigratingZone zone) {
    return new TestZoneFile(zone.name(), zone.directory().path().resolve("unsigned"));
  }

  /// Exports the zone and its keys, in some cases at the start of a key rollover.
  private void export(MigratingZone zone, TestNode node) throws Exception {
    if (zone.isExportedDuringRollover()) {
      node.ctl("dnssec", "roll", zone.name()).mustSucceed();
      Poll.until(
          "the new keys of " + zone.name() + " are published",
          () -> !zone.keys().containsAll(zone.validate(node.dns()).keys()));
      count("exports during a rollover");
    }
    var file = exportedFile(zone).file();
    var keys = file.resolveSibling("exported").toString();
    var output = node.ctl("dnssec", "export", zone.name(), keys).mustSucceed();
    node.ctl("zone", "export", zone.name(), "--file", file.toString()).mustSucceed();
    var next = NEXT_SERVERS.get(Math.floorMod(zone.seed(), NEXT_SERVERS.size()));
    if (next == Kind.pdns && output.contains("before you move to PowerDNS")) {
      count("warned about PowerDNS and moved to knot instead");
      next = Kind.knot;
    }
    destinations.put(zone, next);
    exports.put(zone, zone.validate(node.dns()));
  }

  private void moveOut(List<MigratingZone> zones, Kind kind) throws Exception {
    if (zones.isEmpty()) {
      return;
    }
    try (var server = start(new NextSigner(kind), zones)) {
      resolve(
          forEach(zones, "move to " + kind, zone -> awaitSigned(zone, server)), server.address());
    }
  }

  /// Waits until the next server has signed the zone. Resolvers may combine the DNSKEY RRset of one
  /// server with the signatures of the other, so neither server may sign with a key that the other
  /// lacks.
  private void awaitSigned(MigratingZone zone, RunningServer server) {
    var exported = Objects.requireNonNull(exports.get(zone));
    var problem = new AtomicReference<Throwable>();
    Poll.until(
        () -> "the zone is valid: " + problem.get(),
        Poll.TIMEOUT,
        () -> {
          try {
            var content = zone.validate(server.address());
            var keys = content.keys();
            content.requireSignedBy(zone.keys());
            exported.requireSignedBy(keys);
            if (!zone.isExportedDuringRollover()) {
              assertTrue(zone.keys().containsAll(keys), () -> "new keys: " + keys);
              assertTrue(keys.containsAll(zone.signingKeys()), () -> "keys are missing: " + keys);
            }
            return true;
          } catch (Exception | AssertionError e) {
            problem.set(e);
            return false;
          }
        });
  }

  private RunningServer start(ServerKind kind, List<MigratingZone> zones) throws Exception {
    return RunningServer.start(
        kind,
        Files.createTempDirectory(directory, "s"),
        FreePort.choose(),
        zones.stream().map(RandomKeyImportIT::exportedFile).toList());
  }

  /// Checks that Unbound, which trusts only the keys with DS records, validates the server's
  /// answers.
  private void resolve(List<MigratingZone> zones, InetSocketAddress server) throws Exception {
    if (zones.isEmpty()) {
      return;
    }
    var anchors = zones.stream().flatMap(zone -> zone.trustedKeys().stream()).toList();
    var unbound = new ValidatingResolver(ValidatingResolver.Kind.UNBOUND, server, anchors);
    try (var resolver = start(unbound, zones)) {
      forEach(
          zones,
          "unbound",
          zone -> {
            for (var name : zone.sampleNames()) {
              assertSecure(resolver.address(), name);
            }
          });
    }
  }

  private void assertSecure(InetSocketAddress resolver, Name name) throws IOException {
    var client = new SimpleResolver(resolver);
    client.setTimeout(Poll.TIMEOUT);
    client.setTCP(true);
    client.setEDNS(0, 0, ExtendedFlags.DO);
    var answer = client.send(Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)));
    // RFC 5155 §9.2: an answer that relies on an opt-out span is not marked as authenticated.
    boolean isOptOut =
        answer.getSection(Section.AUTHORITY).stream()
            .anyMatch(record -> record instanceof NSEC3Record link && link.getFlags() == 1);
    assertTrue(answer.getHeader().getFlag(Flags.AD) || isOptOut, answer::toString);
    count("answers validated by unbound");
  }
}
