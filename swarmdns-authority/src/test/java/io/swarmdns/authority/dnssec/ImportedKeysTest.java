package io.swarmdns.authority.dnssec;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.dnssec.operator.SigningPolicyCheck;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ApexSignatures;
import io.swarmdns.zone.sign.EditSigner;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureTimes;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.SigningPlan.Denial;
import io.swarmdns.zone.sign.WholeSigner;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.TextSource;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the roles that imported keys get, and that each layout can be rolled over afterwards.
class ImportedKeysTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.test");
  private static final SigningAlgorithm P256 = SigningAlgorithm.ECDSAP256SHA256;
  private static final SigningAlgorithm ED25519 = SigningAlgorithm.ED25519;
  private static final String TEXT =
      "$TTL 300\n@ SOA ns.test. host.test. 1 7200 3600 604800 300\n@ NS ns.test.\nwww A 192.0.2.1\n";

  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
  private final NodeClock clock = new AlwaysTrustedClock(() -> Instant.ofEpochMilli(nowMillis));
  private final NameHash hasher = new NameHash(103);
  private final SecureRandom random = new SeededSecureRandom(1);
  private final ZoneKeySealer sealer = new ZoneKeySealer(() -> Optional.of(new byte[32]), random);
  private final Setting seal = sealer.newSeal().orElseThrow();
  private final ZoneKeyGenerator generator =
      new ZoneKeyGenerator(this::settings, sealer, clock, random);
  private final ZoneStore store = new ZoneStore(hasher, new ZoneChecks(hasher));

  private record Key(SigningAlgorithm algorithm, int flags, KeyPair pair) {
    byte[] data() {
      return KeyData.of(flags, algorithm.number(), algorithm.publicKeyData(pair.getPublic()));
    }

    int tag() {
      return KeyData.tag(data());
    }

    ZoneKey signer() {
      return new ZoneKey(data(), ZoneKeys.privateSigner(algorithm, pair.getPrivate()));
    }

    ZoneKeyPair file() {
      return ZoneKeyPair.newBuilder()
          .setSource(tag() + ".private")
          .setPrivateKey(ByteString.copyFrom(pair.getPrivate().getEncoded()))
          .build();
    }
  }

  private Key newKey(SigningAlgorithm algorithm, int flags) {
    return new Key(algorithm, flags, algorithm.generate(random));
  }

  private Settings settings() {
    return TestSettings.of(List.of(seal));
  }

  private SigningPlan plan(List<Key> published, List<Key> keySigners, List<Key> zoneSigners) {
    var dnskeys = RRsetData.of(RrType.DNSKEY, 7_200, published.stream().map(Key::data).toList());
    return new SigningPlan(
        Map.of(RrType.DNSKEY, dnskeys),
        keySigners.stream().map(Key::signer).toList(),
        zoneSigners.stream().map(Key::signer).toList(),
        Denial.NSEC3_OPT_OUT,
        SignatureTimes.at(clock.instant(), Duration.ofDays(7), 0));
  }

  /// Stores the zone as the previous signer has signed it.
  private SigningPlan sign(List<Key> published, List<Key> keySigners, List<Key> zoneSigners) {
    var plain =
        new ZoneTextLoader(hasher, clock)
            .load(TextSource.of("zone", TEXT), ZONE, _ -> {})
            .version()
            .orElseThrow();
    var plan = plan(published, keySigners, zoneSigners);
    commit(new ZoneChange.Replace(WholeSigner.sign(plain, 1, plan, hasher, Runnable::run)));
    plain.release();
    return plan;
  }

  private void commit(ZoneChange change) {
    assertInstanceOf(Commit.Done.class, store.commit(List.of(change)));
  }

  private ImportedKeys match(Key... files) {
    try (var zone = store.lease(ZONE).orElseThrow()) {
      return ImportedKeys.of(
          zone.get(), Stream.of(files).map(Key::file).toList(), false, sealer.hsm());
    }
  }

  private static RRsetClient.Result ds(Key key) {
    return new RRsetClient.Result(List.of(KeyData.delegation(ZONE.origin(), key.data())), 600);
  }

  private SignedZone store(ImportedKeys keys) {
    return generator.importKeys(ZONE, "", keys, generator.seal());
  }

  /// Asserts the key's states as a ZSK and as a KSK, and that its DNSKEY record is unchanged.
  private static void assertRoles(String expected, SignedZone zone, Key key) {
    assertEquals(
        List.of(expected),
        zone.getKeysList().stream()
            .filter(each -> Arrays.equals(ZoneKeys.dnskeyRdata(each), key.data()))
            .map(each -> each.getZone().getStage() + " " + each.getEntry().getStage())
            .map(text -> text.replace("STAGE_UNSPECIFIED", "-"))
            .toList());
  }

  /// Rolls all keys with a parent that follows the CDS records, and checks that no imported key is
  /// left. At each step, a key that signs the DNSKEY RRset must have a DS record, and every
  /// published algorithm must sign the zone.
  private void assertRollsOver(SignedZone imported, Key withDs) {
    var policy = imported.getOwnPolicy();
    var zone = generator.startRollover(ZONE, imported, policy, KeyRole.ALL, false);
    var parent = List.of(withDs.data());
    for (int hour = 0; hour < 40 * 24; hour++) {
      nowMillis += 3_600_000;
      var tags = parent.stream().map(KeyData::tag).collect(Collectors.toSet());
      zone = KeyRollover.withParentDs(zone, tags, 600, nowMillis);
      var inputs = new KeyRollover.Inputs(nowMillis, 300, Set.of());
      zone = KeyRollover.next(zone, policy, inputs, trustedAt(nowMillis));
      var keys = zone.getKeysList();
      var trusted = parent.stream().map(ByteString::copyFrom).toList();
      assertTrue(
          keys.stream()
              .filter(ZoneKeys::signsKeys)
              .anyMatch(key -> trusted.contains(ByteString.copyFrom(ZoneKeys.dnskeyRdata(key)))));
      assertTrue(
          algorithms(keys, ZoneKeys::signsZone)
              .containsAll(algorithms(keys, ZoneKeys::isPublished)));
      parent =
          Objects.requireNonNull(
                  CdsRecords.of(ZONE.origin(), zone, CdsMetadata.UNSET, 60).get(RrType.CDNSKEY))
              .records();
      parent.forEach(key -> assertEquals(0, KeyData.flags(key) & KeyData.REVOKE));
    }
    assertFalse(KeyRollover.isRolling(zone));
    assertEquals(
        policy.getTwoKeys() ? List.of(257, 256) : List.of(257),
        zone.getKeysList().stream().map(ZoneKeys::flags).toList());
    var old = imported.getKeysList().stream().map(SigningKey::getPublicKey).toList();
    assertTrue(zone.getKeysList().stream().noneMatch(key -> old.contains(key.getPublicKey())));
  }

  private static Set<Integer> algorithms(List<SigningKey> keys, Predicate<SigningKey> which) {
    return keys.stream().filter(which).map(SigningKey::getAlgorithm).collect(Collectors.toSet());
  }

  @Test
  void aSingleKeyWithoutTheSepFlagIsACsk() {
    var key = newKey(P256, 256);
    sign(List.of(key), List.of(key), List.of(key));
    var zone = store(match(key, key));
    assertRoles("ACTIVE ACTIVE", zone, key);
    assertTrue(zone.getImportedChain());
    assertEquals(7_200, zone.getKeyTtl().getSeconds());
    assertEquals(SigningPolicy.Denial.NSEC3_OPT_OUT, zone.getOwnPolicy().getDenial());
    assertRollsOver(zone, key);
  }

  @Test
  void theDsDecidesWhetherAZskAlsoSignsTheKeys() {
    var ksk = newKey(P256, 257);
    var zsk = newKey(P256, 256);
    sign(List.of(ksk, zsk), List.of(ksk, zsk), List.of(zsk));
    var keys = match(ksk, zsk);
    assertRoles("ACTIVE -", store(keys.withParentDs(ds(ksk))), zsk);
    var zone = store(keys.withParentDs(ds(zsk)));
    assertRoles("ACTIVE ACTIVE", zone, zsk);
    assertRoles("- ACTIVE", zone, ksk);
    assertEquals(
        List.of(ByteString.copyFrom(ds(zsk).records().getFirst())), zone.getParentDsList());
    assertRollsOver(zone, zsk);
    var unknown = store(keys);
    assertRoles("ACTIVE REPLACED", unknown, zsk);
    assertRoles("- WANTED", unknown, ksk);
    assertRollsOver(unknown, zsk);
  }

  @Test
  void everyAlgorithmSignsTheZoneAndTheKeys() {
    var ksk = newKey(P256, 257);
    var zsk = newKey(P256, 256);
    var other = newKey(ED25519, 257);
    sign(List.of(ksk, zsk, other), List.of(ksk, other), List.of(zsk));
    var zone = store(match(ksk, zsk, other).withParentDs(ds(ksk)));
    assertRoles("ACTIVE ACTIVE", zone, other);
    assertEquals(P256.number(), zone.getOwnPolicy().getAlgorithm());
    assertRollsOver(zone, ksk);
  }

  @Test
  void revokedAndIdleKeysStayPublishedAndRetiredFilesAreNamed() {
    var csk = newKey(P256, 257);
    var revoked = newKey(P256, 385);
    var idle = newKey(P256, 256);
    var retired = newKey(P256, 256);
    sign(List.of(csk, revoked, idle), List.of(csk, revoked), List.of(csk));
    var keys = match(retired, csk, revoked, idle);
    assertThrows(IllegalArgumentException.class, () -> keys.withParentDs(ds(revoked)));
    assertTrue(keys.warnings().getFirst().startsWith("skipped " + retired.tag() + ".private"));
    var zone = store(keys.withParentDs(ds(csk)));
    assertRoles("REPLACED -", zone, revoked);
    assertRoles("REPLACED -", zone, idle);
    assertEquals(
        Set.of(csk.tag(), revoked.tag()),
        zone.getKeysList().stream()
            .filter(ZoneKeys::signsKeys)
            .map(ZoneKeys::tag)
            .collect(Collectors.toSet()));
    assertRollsOver(zone, csk);
  }

  /// Returns a key with the same tag as `other`. Reserved flag bits, which resolvers ignore, adjust
  /// the tag, so that few keys must be generated.
  private Key colliding(Key other, int flags) {
    while (true) {
      var plain = newKey(P256, flags);
      int extra = (other.tag() - plain.tag()) & 0xfe7e;
      var key = new Key(P256, flags | extra, plain.pair());
      if (key.tag() == other.tag()) {
        return key;
      }
    }
  }

  @Test
  void keysWithTheSameTagKeepTheirOwnRoles() {
    var ksk = newKey(P256, 257);
    var zsk = colliding(ksk, 256);
    sign(List.of(ksk, zsk), List.of(ksk), List.of(zsk));
    var zone = store(match(zsk, ksk).withParentDs(ds(ksk)));
    assertRoles("- ACTIVE", zone, ksk);
    assertRoles("ACTIVE -", zone, zsk);
    assertRollsOver(zone, ksk);
  }

  private void assertSignedOnlyBy(List<Key> signers) {
    try (var zone = store.lease(ZONE).orElseThrow()) {
      var apex = new NodeRRsets(ZONE.origin());
      apex.read(zone.get().apex());
      signers.forEach(key ->
          assertEquals(1, ApexSignatures.of(ZONE.origin(), apex, RrType.NS, key.data()).size()));
      assertEquals(
          signers.size(),
          Objects.requireNonNull(apex.ofType(RrType.RRSIG)).records().stream()
              .filter(data -> RRsetData.covered(data) == RrType.NS)
              .count());
    }
  }

  private static ZoneChange edit(String name) {
    var owner = DomainName.parse(name + ZONE.origin());
    return new ZoneChange.Edit(
        ZONE, List.of(new RRsetEdit(owner, RrType.A, 300, List.of(new byte[4]))));
  }

  @Test
  void anEditDoesNotMixUpTheSignaturesOfKeysWithTheSameTag() {
    var one = newKey(P256, 257);
    var both = List.of(one, colliding(one, 257));
    var plan = sign(both, both, both);
    store.signBy(_ -> Optional.of(new EditSigner(plan, hasher)));
    commit(edit("a."));
    assertSignedOnlyBy(both);
    for (var left : both) {
      var next = plan(List.of(left), List.of(left), List.of(left));
      store.signBy(_ -> Optional.of(new EditSigner(next, hasher)));
      sign(both, both, both);
      commit(edit("b."));
      assertSignedOnlyBy(List.of(left));
    }
  }

  @Test
  void editsWaitUntilAnImportedChainHasBeenRebuilt() {
    var key = List.of(newKey(P256, 257));
    var plan = sign(key, key, key);
    store.signBy(_ -> Optional.of(new EditSigner(plan, hasher, EditSigner.ChainSource.IMPORTED)));
    var refused = assertInstanceOf(Commit.Refused.class, store.commit(List.of(edit("a."))));
    assertEquals(Refusal.Kind.BUSY, refused.refusal().kind());
  }

  @Test
  void aRepeatedImportMustHaveTheSameKeys() {
    var key = newKey(P256, 257);
    sign(List.of(key), List.of(key), List.of(key));
    var keys = match(key);
    keys.requireSameKeys(store(keys));
    var other = generator.initialKeys(ZONE, "", generator.seal());
    var refused = assertThrows(IllegalArgumentException.class, () -> keys.requireSameKeys(other));
    assertTrue(String.valueOf(refused.getMessage()).contains("swarmctl zone unsign"));
  }

  @Test
  void generatedKeysAvoidTheTagsThatTheZoneUses() {
    var known = SignedZone.newBuilder();
    IntStream.range(0, 1 << 16).filter(tag -> tag % 8 != 0).forEach(known::addParentKeys);
    var policy = SigningPolicy.getDefaultInstance();
    for (var role : KeyRole.values()) {
      var key = generator.generate(ZONE, known, policy, role, generator.seal(), Stage.ACTIVE);
      assertEquals(0, ZoneKeys.tag(key) % 8);
    }
  }

  @Test
  void unusablePoliciesAreDetected() {
    var label = "a".repeat(63) + ".";
    var longest = ZoneId.ofOrigin(label.repeat(3) + "b".repeat(28));
    var tooLong = ZoneId.ofOrigin(label.repeat(3) + "b".repeat(29));
    var nsec3 = SigningPolicy.newBuilder().setDenial(SigningPolicy.Denial.NSEC3).build();
    assertEquals(Optional.empty(), SigningPolicyCheck.problem(longest, nsec3));
    assertEquals(
        Optional.empty(), SigningPolicyCheck.problem(tooLong, SigningPolicy.getDefaultInstance()));
    assertTrue(SigningPolicyCheck.problem(tooLong, nsec3).orElseThrow().contains("222 octets"));
    for (var policy :
        List.of(
            nsec3.toBuilder().setAlgorithm(7),
            nsec3.toBuilder().setKeyTtlSeconds(-5),
            nsec3.toBuilder().addParents("not an address"))) {
      assertTrue(SigningPolicyCheck.problem(ZONE, policy.build()).isPresent(), policy::toString);
    }
  }
}
