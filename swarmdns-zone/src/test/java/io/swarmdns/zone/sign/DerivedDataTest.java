package io.swarmdns.zone.sign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.canonical.AuthoredDiff;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.TestDerivations;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneSigner;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests how a zone stores, signs and replaces source records and their derived data.
class DerivedDataTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final DomainName WWW = name("www");
  private static final String APEX = "$TTL 60\n@ SOA ns h 1 1 1 1 1\n@ NS ns\nns A 192.0.2.53\n";
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);
  private static final HealthCheck CHECK = HealthCheck.of(HealthCheck.Protocol.TCP, 80);

  private final NameHash hasher = new NameHash(5);
  private final OwnerLookup lookup = new OwnerLookup(hasher);
  private final ZoneStore store = new ZoneStore(hasher, new ZoneChecks(hasher));

  @BeforeEach
  void createZone() {
    commit(new ZoneChange.Create(load("www POOL eu\n").version().orElseThrow()));
  }

  @AfterEach
  void removeZone() {
    commit(new ZoneChange.Remove(ZoneId.of(ORIGIN)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x POOL eu|x A 192.0.2.1|cannot coexist with A",
        "x ALIAS a.example.|x CNAME b|cannot coexist with CNAME",
        "x POOL eu|x STEER eu|cannot coexist with STEER",
        "x LUA AAAA \"pickrandom({'::1'})\"|x AAAA ::1|cannot coexist with AAAA",
        "x LUA CNAME \"pickrandom({'a.example'})\"|x TXT a|cannot coexist with other",
        "x POOL eu|x NS ns|at or below the delegation",
        "a.x POOL eu|x NS ns|at or below the delegation",
        "a.x POOL eu|x DNAME b.example.|hidden by the DNAME",
        "y CNAME x|x ALIAS y|leads back",
        "y TXT a|x POOL Upper|not a valid name",
        "y TXT a|x LUA A \"whoami()\"|whoami"
      })
  void editsAndZoneFilesRejectTheSameConflicts(String first, String second, String error) {
    var loaded = load(first + "\n" + second + "\n");
    assertTrue(loaded.version().isEmpty());
    assertTrue(
        loaded.problems().list().toString().contains(error), loaded.problems().list()::toString);
    edit(set(first));
    assertRefused(new ZoneChange.Authored(ZoneId.of(ORIGIN), List.of(set(second))), error);
  }

  @Test
  void aLuaScriptMayBeLongAndHaveLineBreaks() {
    var script = ";-- " + "x".repeat(600) + "\nreturn pickrandom({'192.0.2.1'})";
    edit(set("x LUA A \"" + script + "\""), set("x AAAA ::1"));
    assertEquals(Map.of(RrType.A, script), source(name("x")).scripts());
    assertEquals("eu", RdataText.of(RrType.POOL, source(WWW).data().records().getFirst()));
  }

  @Test
  void derivedRecordsFollowHealthAndEndWithTheirSource() {
    var empty = zone().recordCount();
    var derivation = steer(WWW, "192.0.2.2");
    assertEquals(List.of("192.0.2.2"), served(WWW, RrType.A));
    assertTrue(derivation.isApplied(zone(), lookup));
    assertEquals(List.of(derivation), Derivation.decode(derivation.encode()));
    edit(new EditOperation.DeleteRRset(WWW, RrType.A));
    assertEquals(List.of("192.0.2.2"), served(WWW, RrType.A));
    edit(new EditOperation.DeleteName(WWW));
    assertEquals(empty, zone().recordCount());
    assertTrue(zone().notes().isEmpty());
    edit(derivation.operation());
    assertEquals(empty, zone().recordCount());
  }

  @Test
  void recordsThatReplaceASourceDoNotInheritItsAddresses() {
    steer(WWW, "192.0.2.2");
    var add = set("www A 192.0.2.9");
    edit(
        new EditOperation.DeleteRRset(WWW, RrType.POOL),
        new EditOperation.AddRecords(WWW, RrType.A, 60, add.records()));
    assertEquals(List.of("192.0.2.9"), served(WWW, RrType.A));
  }

  @Test
  void aDerivationForAReplacedSourceIsSkipped() {
    var stale = derivation(WWW, "192.0.2.1");
    steer(WWW, "192.0.2.2");
    edit(set("www POOL us"), stale.operation());
    assertEquals(List.of("192.0.2.2"), served(WWW, RrType.A));
  }

  @Test
  void anAliasAtTheApexDoesNotAffectOtherEdits() {
    edit(new EditOperation.SetRRset(ORIGIN, RrType.ALIAS, 60, List.of(WWW.wire())));
    edit(Derivation.addresses(source(ORIGIN), 60, List.of(new byte[4])).operation());
    var text = set("x TXT a").records();
    edit(new EditOperation.SetRRset(name("x"), RrType.TXT, EditOperation.TTL_AS_IT_IS, text));
    edit(new EditOperation.SetRRset(ORIGIN, RrType.TXT, 60, text));
    assertEquals(List.of("0.0.0.0"), served(ORIGIN, RrType.A));
  }

  @Test
  void anUpdateCannotChangeDerivedRecords() {
    steer(WWW, "192.0.2.2");
    for (var operation :
        List.of(new EditOperation.DeleteRRset(WWW, RrType.A), new EditOperation.DeleteName(WWW))) {
      assertRefused(
          new ZoneChange.Dynamic(ZoneId.of(ORIGIN), List.of(operation)), "an UPDATE cannot");
    }
  }

  @Test
  void hostNameTargetsNeedANameWithoutOtherRecords() {
    edit(set("www TXT a"));
    var cname = TestDerivations.steered(source(WWW), 30, List.of(plan("a.example")), _ -> true);
    assertTrue(cname.conflict(zone(), lookup).isPresent());
    assertRefused(
        new ZoneChange.Update(ZoneId.of(ORIGIN), List.of(cname.operation())), "has other records");
  }

  @Test
  void aSecondaryZoneLosesItsSourceRecords() {
    steer(WWW, "192.0.2.2");
    commit(
        new ZoneChange.Update(
            ZoneId.of(ORIGIN), List.of(set("x TXT a")), ZoneChange.Unsigning.NOT_OURS));
    assertTrue(zone().notes().isEmpty());
    assertEquals(List.of("192.0.2.2"), served(WWW, RrType.A));
  }

  @Test
  void aReplacementKeepsTheAnswersAndDiffersOnlyInAuthoredRecords() {
    steer(WWW, "192.0.2.2");
    var text = load("www POOL eu\nx ALIAS a.example.\n").version().orElseThrow();
    var changed = new ArrayList<String>();
    AuthoredDiff.each(zone(), text, hasher, change -> changed.add(RecordTypes.name(change.type())));
    assertEquals(List.of("SOA", "ALIAS"), changed);
    commit(
        new ZoneChange.Replace(
            DerivedData.carryOver(
                text, Optional.of(zone()), Reach.PUBLIC_ONLY, /* isRestore= */ false, hasher)));
    assertTrue(derivation(WWW, "192.0.2.2").isApplied(zone(), lookup));
    assertEquals(Reach.ANY, source(WWW).reach());
    assertEquals(Reach.PUBLIC_ONLY, source(name("x")).reach());
  }

  @Test
  void steeringDataCountsInTheDigestAndSurvivesAStream() throws IOException {
    var _ = zone().digest();
    sign(signing(1, NOW, SigningPlan.Denial.NSEC));
    steer(WWW, "192.0.2.1", "192.0.2.2");
    var out = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(zone(), out);
    var copy =
        CanonicalZoneReader.read(new ByteArrayInputStream(out.toByteArray()), hasher, 1 << 20);
    assertEquals(zone().digest(), copy.digest());
    assertEquals(zone().notes(), copy.notes());
    var eu = load("www POOL eu\n").version().orElseThrow();
    var us = load("www POOL us\n").version().orElseThrow();
    assertNotEquals(eu.digest(), us.digest());
    List.of(copy, eu, us).forEach(ZoneVersion::release);
  }

  @ParameterizedTest
  @EnumSource
  void everyVariantIsSignedAndRenewed(SigningPlan.Denial denial) {
    var wildcard = name("*.shop");
    edit(set("*.shop POOL eu"));
    steer(WWW, "192.0.2.1");
    var first = signing(1, NOW, denial);
    sign(first);
    steer(wildcard, "192.0.2.1", "192.0.2.2");
    assertSigned(zone(), WWW, first, 4);
    assertSigned(zone(), wildcard, first, 5);

    for (var next :
        List.of(signing(1, NOW.plus(Duration.ofDays(6)), denial), signing(2, NOW, denial))) {
      var whole = WholeSigner.sign(zone(), 99, next, hasher, Runnable::run);
      assertSigned(whole, wildcard, next, 5);
      whole.release();
      sign(next);
      assertSigned(zone(), wildcard, next, 5);
    }
  }

  @Test
  void aSignedAddressIsServedUntilItsSourceRecordIsResolved() {
    var plan = signing(1, NOW, SigningPlan.Denial.NSEC);
    sign(plan);
    edit(new EditOperation.DeleteRRset(name("ns"), RrType.A), set("ns ALIAS a.example."));
    assertEquals(List.of("192.0.2.53"), served(name("ns"), RrType.A));
    edit(Derivation.addresses(source(name("ns")), 60, List.of(new byte[16])).operation());
    assertEquals(List.of("example.test. AAAA RRSIG NSEC"), served(name("ns"), RrType.NSEC));
    assertEquals(List.of(), DueSignatures.in(zone(), plan, 10).names());
  }

  @Test
  void aVariantIsDueEvenIfTheDefaultRRsetIsFresh() {
    sign(signing(1, NOW, SigningPlan.Denial.NSEC));
    steer(WWW, "192.0.2.1");
    var later = signing(1, NOW.plus(Duration.ofDays(6)), SigningPlan.Denial.NSEC);
    var fresh = WholeSigner.sign(zone(), 99, later, hasher, Runnable::run);
    fresh.rememberNotes(zone().notes());
    assertEquals(List.of(WWW), DueSignatures.in(fresh, later, 10).names());
    fresh.release();
  }

  @Test
  void variantsLoseTheirSignaturesWithTheirName() {
    sign(signing(1, NOW, SigningPlan.Denial.NSEC));
    steer(WWW, "192.0.2.1");
    store.signBy(
        new ZoneSigner() {
          @Override
          public Optional<Signing> of(ZoneVersion zone) {
            return Optional.empty();
          }

          @Override
          public boolean isUnsigning(ZoneId zone) {
            return true;
          }
        });
    edit(new EditOperation.DeleteRRset(WWW, RrType.RRSIG));
    assertEquals(Map.of(), SteeredRRset.signatures(zone().notes().at(WWW), RrType.A));
    assertTrue(derivation(WWW, "192.0.2.1").isApplied(zone(), lookup));
  }

  private static void assertSigned(
      ZoneVersion zone, DomainName owner, SigningPlan plan, int count) {
    var variants = SteeredRRset.at(zone, owner).getFirst().signedVariants(zone.notes().at(owner));
    assertEquals(count, variants.size());
    var key = plan.zoneSigners().getFirst();
    for (var variant : variants) {
      assertEquals(1, variant.signatures().size());
      byte[] signature = variant.signatures().getFirst();
      assertTrue(Signature.isBy(signature, key));
      assertTrue(
          Signature.verifies(
              signature,
              key.data(),
              ORIGIN,
              owner,
              variant.rrset(),
              (_, message, made) -> Arrays.equals(made, fakeSignature(message))));
    }
    assertEquals(List.of(), DueSignatures.in(zone, plan, 10).names());
    assertFalse(DueSignatures.in(zone, plan, 10).hasInvalid());
  }

  private static byte[] fakeSignature(byte[] message) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(Arrays.hashCode(message)).array();
  }

  private static SigningPlan signing(int keyNumber, Instant now, SigningPlan.Denial denial) {
    byte[] data = KeyData.of(KeyData.ZONE_KEY, 13, new byte[] {(byte) keyNumber});
    var keys = List.of(new ZoneKey(data, DerivedDataTest::fakeSignature));
    var apex = Map.of(RrType.DNSKEY, new RRsetData(600, List.of(data)));
    return new SigningPlan(apex, keys, keys, denial, SignatureTimes.at(now, Duration.ofDays(7), 0));
  }

  private void sign(SigningPlan plan) {
    store.signBy(_ -> Optional.of(new EditSigner(plan, hasher)));
    commit(
        new ZoneChange.Sign(ZoneId.of(ORIGIN), DueSignatures.in(zone(), plan, 100).names(), false));
  }

  private static SteeringPlan plan(String... hosts) {
    var targets = Stream.of(hosts).map(Target::new).toList();
    return SteeringPlan.of(new Pool("eu", targets, Optional.of(CHECK), 1, Pool.Mode.ALL));
  }

  private Derivation derivation(DomainName owner, String... healthy) {
    var ids = Stream.of(healthy).map(host -> CHECK.id(new Target(host))).toList();
    var plan = plan("192.0.2.1", "192.0.2.2", "192.0.2.3");
    return TestDerivations.steered(source(owner), 30, List.of(plan), ids::contains);
  }

  private Derivation steer(DomainName owner, String... healthy) {
    var derivation = derivation(owner, healthy);
    edit(derivation.operation());
    return derivation;
  }

  private SourceRecord source(DomainName owner) {
    return SourceRecord.at(zone(), owner).orElseThrow();
  }

  private List<String> served(DomainName owner, int type) {
    var rrsets = new NodeRRsets(ORIGIN);
    rrsets.read(lookup.find(zone(), owner));
    return Objects.requireNonNull(rrsets.ofType(type)).records().stream()
        .map(record -> RdataText.of(type, record))
        .toList();
  }

  /// Returns the current version, which stays valid until the test's next commit.
  private ZoneVersion zone() {
    try (var lease = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return lease.get();
    }
  }

  private LoadedZone load(String records) {
    byte[] text = (APEX + records).getBytes(UTF_8);
    var source = new TextSource("text", text.length, () -> new ByteArrayInputStream(text));
    return new ZoneTextLoader(hasher, InstantSource.fixed(NOW))
        .load(source, ZoneId.of(ORIGIN), _ -> {});
  }

  private static DomainName name(String relative) {
    return DomainName.parse(relative + "." + ORIGIN);
  }

  private static EditOperation.SetRRset set(String record) {
    var fields = record.split(" ", 3);
    int type = RecordTypes.parse(fields[1]).orElseThrow();
    try {
      var records = List.of(RecordTexts.parse(type, fields[2], ORIGIN));
      return new EditOperation.SetRRset(name(fields[0]), type, 60, records);
    } catch (TextRefused e) {
      throw new AssertionError(e);
    }
  }

  private void edit(EditOperation... operations) {
    commit(new ZoneChange.Authored(ZoneId.of(ORIGIN), List.of(operations)));
  }

  private void commit(ZoneChange change) {
    var result = store.commit(List.of(change));
    assertInstanceOf(Commit.Done.class, result, result.toString());
  }

  private void assertRefused(ZoneChange change, String error) {
    var result = assertInstanceOf(Commit.Refused.class, store.commit(List.of(change)));
    assertTrue(result.refusal().errors().toString().contains(error), result.toString());
  }
}
