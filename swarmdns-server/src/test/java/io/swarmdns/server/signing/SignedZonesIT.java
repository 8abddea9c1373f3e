package io.swarmdns.server.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.zone.DenialMode;
import io.swarmdns.testkit.zone.Labels;
import io.swarmdns.testkit.zone.TestZone;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.Record;

/// Signs and edits random zones, and checks the results with other DNS implementations. Their
/// verifiers must accept the zones, their signers must produce the same NSEC or NSEC3 chains, and
/// their resolvers must validate the answers.
///
/// Set `-Dsigning.zones=2000` for a longer run, as `scripts/soak signing` does.
final class SignedZonesIT {
  private static final int ZONES = Integer.getInteger("signing.zones", 10);
  private static final long SEED = Long.getLong("signing.seed", 1);

  /// The number of batches of edits per zone. An ordinary build uses only one, to save time.
  private static final int BATCHES = System.getProperty("signing.zones") == null ? 1 : 3;

  private static final int EDITS = 15;
  private static final int QUESTIONS = 60;
  private static final int ROUNDS = 8;

  /// The maximum number of zones that one server process serves.
  private static final int ZONES_PER_SERVER = 250;

  private static final int FAILURES_SHOWN = 20;

  @TempDir private Path directory;
  private final KeyPool keys = new KeyPool();
  private final NameHash hasher = new NameHash(124);
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /// The number of zones that each tool has checked, and the number of answers that each resolver
  /// has validated.
  private final Map<String, Integer> checkCounts = new ConcurrentHashMap<>();

  private record VerifiedZone(TestZoneFile file, TestZone zone) {
    VerifiedZone withoutHidden() {
      return new VerifiedZone(
          new TestZoneFile(file.origin(), Path.of(file.file() + ".plain")), zone);
    }
  }

  @Test
  void externalToolsValidateSignedZones() throws Exception {
    Stream.of(ExternalVerifier.values()).forEach(verifier -> verifier.program().assumeInstalled());
    Stream.of(ValidatingResolver.Kind.values()).forEach(kind -> kind.program().assumeInstalled());
    for (int done = 0; done < ZONES; done += ZONES_PER_SERVER) {
      var home = Files.createDirectory(directory.resolve("" + done));
      var zones = zones(SEED + done, Math.min(ZONES_PER_SERVER, ZONES - done), home);
      validateAnswers(zones, home);
    }
    assertTrue(
        failures.isEmpty(),
        () ->
            failures.size()
                + " failures\n"
                + String.join("\n", failures.stream().limit(FAILURES_SHOWN).toList()));
    System.out.println(ZONES + " zones, checks per tool: " + checkCounts);
  }

  private List<VerifiedZone> zones(long firstSeed, int count, Path home) throws Exception {
    var made = new ArrayList<Future<VerifiedZone>>();
    try (var workers = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (long seed = firstSeed; seed < firstSeed + count; seed++) {
        long each = seed;
        made.add(workers.submit(() -> zone(each, home)));
      }
    }
    var zones = new ArrayList<VerifiedZone>();
    for (var zone : made) {
      zones.add(zone.get());
    }
    return zones;
  }

  private VerifiedZone zone(long seed, Path home) throws Exception {
    var origin = "z" + seed + ".test.";
    var zone = new RandomSignedZone(seed, DomainName.parse(origin), keys, hasher);
    for (int batch = 0; batch < BATCHES; batch++) {
      verify(zone, home.resolve(origin + batch));
      zone.edit(EDITS);
    }
    var file = home.resolve(origin + "text");
    verify(zone, file);
    compare(zone, Files.createDirectory(home.resolve(origin + "others")));
    var records = NsecChain.records(Files.readString(file), origin);
    var content = new TestZone(seed, Labels.name(origin), DenialMode.NSEC, records);
    AnswerComparison.differences(
            zone.store(), zone.reloaded(), content, ROUNDS, new SplittableRandom(seed))
        .forEach(each ->
            failures.add(
                zone + ": the edited zone and the reloaded zone give different answers\n" + each));
    return new VerifiedZone(new TestZoneFile(origin, file), content);
  }

  /// Compares the zone's chain with the chain from signing the zone from scratch, and runs the
  /// external verifiers on the zone.
  private void verify(RandomSignedZone zone, Path file) throws Exception {
    var content = zone.content();
    var atOnce = zone.fullyResignedContent();
    if (!new ZoneRRsets(zone.origin(), content.chain())
        .text()
        .equals(new ZoneRRsets(zone.origin(), atOnce.chain()).text())) {
      failures.add(zone + ": incremental signing and full signing produce different chains");
    }
    var text = content.text();
    Files.writeString(file, text);
    var plain = Files.writeString(Path.of(file + ".plain"), content.withoutOccluded().text());
    for (var verifier : ExternalVerifier.values()) {
      if (verifier.canRead(text)) {
        checkCounts.merge(verifier.program().name(), 1, Integer::sum);
        verifier
            .rejection(zone.origin().toString(), verifier == ExternalVerifier.KNOT ? plain : file)
            .ifPresent(refusal -> failures.add(zone + ": " + refusal));
      }
    }
  }

  /// Signs the same data with the external signers, and compares the chains.
  private void compare(RandomSignedZone zone, Path home) throws Exception {
    var origin = zone.origin().toString();
    var content = zone.content().withoutOccluded();
    var denial = zone.plan().denial();
    var ours = chain(content.text(), origin, denial);
    var data = Files.writeString(home.resolve("data"), content.unsigned().text());
    for (var signer : ExternalSigner.values()) {
      if (signer != ExternalSigner.KNOT || ExternalVerifier.KNOT.canRead(content.text())) {
        checkCounts.merge(signer.program().name(), 1, Integer::sum);
        var theirs = chain(signer.sign(origin, data, denial, home), origin, denial);
        var differences = ours.differences(theirs);
        if (!differences.isEmpty()) {
          failures.add(zone + ": " + signer + " produces a different chain:\n" + differences);
        }
      }
    }
  }

  private static NsecChain chain(String text, String origin, Denial denial) throws IOException {
    var chain = NsecChain.of(text, origin);
    return denial == Denial.NSEC3_OPT_OUT ? chain.withoutEmptyNonTerminals() : chain;
  }

  private void validateAnswers(List<VerifiedZone> zones, Path home) throws Exception {
    try (var server = start(new SwarmDnsServer(), zones, home)) {
      assertEquals(zones.size(), server.served().size(), server::name);
      for (var kind : ValidatingResolver.Kind.values()) {

        var proof = validate(kind, server, zones, home);
        checkCounts.merge(kind.program().name(), proof.secure(), Integer::sum);
        assertTrue(proof.secure() > 10 * zones.size() && proof.referrals() > 0, proof::toString);
        failures.addAll(excludeResolverBugs(proof.failures(), kind, zones, home));
      }
    }
  }

  /// Removes the failures that are caused by the resolver. Unbound fails to validate some uses of
  /// `*`, such as in an empty non-terminal (RFC 4592 §2.2.2). A failure is ignored if Unbound fails
  /// in the same way when NSD serves the zone. Failures of BIND's resolver are never ignored.
  private List<String> excludeResolverBugs(
      List<String> found, ValidatingResolver.Kind kind, List<VerifiedZone> zones, Path home)
      throws Exception {
    if (found.isEmpty() || kind != ValidatingResolver.Kind.UNBOUND) {
      return found;
    }
    var doubted =
        zones.stream()
            .filter(zone -> found.stream().anyMatch(fault -> fault.contains(zone.file().origin())))
            .map(VerifiedZone::withoutHidden)
            .toList();
    try (var nsd = start(new Nsd(), doubted, home)) {
      var alike =
          validate(kind, nsd, doubted, home).failures().stream()
              .map(SignedZonesIT::verdict)
              .toList();
      var own = found.stream().filter(fault -> !alike.contains(verdict(fault))).toList();
      checkCounts.merge(
          "also rejected by unbound when served by NSD", found.size() - own.size(), Integer::sum);
      return own;
    }
  }

  private static String verdict(String fault) {
    return fault.lines().findFirst().orElseThrow();
  }

  private static AnswerValidator validate(
      ValidatingResolver.Kind kind, RunningServer server, List<VerifiedZone> zones, Path home)
      throws Exception {
    var trusted = zones.stream().flatMap(zone -> sepKeys(zone.zone())).toList();
    var resolver = new ValidatingResolver(kind, server.address(), trusted);
    try (var running = start(resolver, zones, home);
        var proof = new AnswerValidator(server.address(), running.address())) {
      for (var zone : zones) {
        proof.query(kind, zone.zone(), QUESTIONS, new SplittableRandom(zone.zone().seed()));
      }
      return proof;
    }
  }

  private static RunningServer start(ServerKind kind, List<VerifiedZone> zones, Path home)
      throws Exception {
    var files = zones.stream().map(VerifiedZone::file).toList();
    return RunningServer.start(
        kind, Files.createTempDirectory(home, "s"), FreePort.choose(), files);
  }

  private static Stream<DNSKEYRecord> sepKeys(TestZone zone) {
    return zone.records().stream()
        .filter(record -> isSepKey(record, zone))
        .map(DNSKEYRecord.class::cast);
  }

  private static boolean isSepKey(Record record, TestZone zone) {
    return record instanceof DNSKEYRecord key
        && key.getName().equals(zone.origin())
        && (key.getFlags() & DNSKEYRecord.Flags.SEP_KEY) != 0;
  }
}
