package io.swarmdns.authority.dnssec;

import static io.swarmdns.authority.dnssec.RolloverSimCluster.ZONE;
import static io.swarmdns.authority.dnssec.RolloverSimWorld.DAY;
import static io.swarmdns.authority.dnssec.RolloverSimWorld.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.ServedSnapshot.PublishedKey;
import io.swarmdns.authority.dnssec.jobs.SigningJob;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyPair;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the manual key policy in virtual time. [ResolverCaches] fails a test as soon as an
/// accepted step makes the zone bogus for any resolver.
class ManualKeysTest {
  private static final int KSK = 257;
  private static final int ZSK = 256;

  /// Longer than any waiting period of the simulated zone and its parent.
  private static final long LONG_WAIT = 4 * DAY;

  private final Set<PublishedKey> allKeys = new HashSet<>();
  private RolloverSimWorld world = new RolloverSimWorld(1, _ -> {});
  private ServedSnapshot served = ServedSnapshot.NOTHING;

  private void createZone() throws InterruptedException {
    world.cluster.setFeatureLevel(FeatureLevel.CURRENT);
    world.cluster.policy(
        SigningPolicy.newBuilder()
            .setSpreadSeconds(world.lagSeconds)
            .setSignatureDays(365)
            .addParents("192.0.2.53")
            .build());
    world.cluster.create(
        "@ 600 SOA ns.example. admin 1 60 60 600 60\n@ 600 NS ns.example.\nwww 7200 A 192.0.2.1\n");
    pass(0);
  }

  /// Signs the zone under the automatic policy, and adds its DS record to the parent zone.
  private int createSecureZone() throws InterruptedException {
    createZone();
    world.cluster.operations().sign("admin", ZONE, "", Optional.empty());
    pass(LONG_WAIT);
    int id = ZoneKeys.id(state().getKeys(0));
    delegateTo(id);
    pass(LONG_WAIT);
    return id;
  }

  private SignedZone state() {
    return world.cluster.settings().zoneKeys(ZONE).orElse(SignedZone.getDefaultInstance());
  }

  private void delegateTo(int id) {
    world.setDelegation(
        state().getKeysList().stream()
            .filter(key -> ZoneKeys.id(key) == id)
            .map(key -> KeyData.delegation(ZONE.origin(), ZoneKeys.dnskeyRdata(key)))
            .toList());
  }

  /// Advances the time while the leader works. Idle periods are skipped in growing steps.
  private void pass(long millis) throws InterruptedException {
    long end = world.now() + millis;
    for (long step = HOUR / 4; ; step *= 2) {
      long pause;
      int runs = 0;
      do {
        assertTrue(++runs < 50, "the leader makes no progress");
        state()
            .getKeysList()
            .forEach(key -> allKeys.add(PublishedKey.of(ZONE.origin(), ZoneKeys.dnskeyRdata(key))));
        pause = world.cluster.runSigningJob().toMillis();
        served = world.cluster.served(served, allKeys);
        world.caches.onZoneChanged(served, world.now());
      } while (pause <= SigningJob.SOON.toMillis());
      if (world.now() == end) {
        return;
      }
      world.cluster.setTime(Math.min(end, world.now() + step));
    }
  }

  private int submit(KeyChange.Builder change) throws InterruptedException {
    int id = world.cluster.changeKey(change);
    pass(0);
    return id;
  }

  private static KeyChange.Builder add(int flags, int algorithm) {
    return KeyChange.newBuilder()
        .setAdd(ZoneKeyPair.newBuilder().setFlags(flags).setAlgorithm(algorithm))
        .setActive(true)
        .setPublished(true);
  }

  private static KeyChange.Builder use(int id) {
    return KeyChange.newBuilder().setUpdate(id).setActive(true).setPublished(true);
  }

  private static KeyChange.Builder remove(int id) {
    return KeyChange.newBuilder().setRemove(id);
  }

  private void assertRefused(String advice, Executable step) {
    var before = state();
    var status = assertThrows(StatusRuntimeException.class, step).getStatus();
    assertEquals(Status.Code.FAILED_PRECONDITION, status.getCode());
    assertTrue(String.valueOf(status.getDescription()).contains(advice), status.toString());
    assertEquals(before, state());
  }

  /// Asserts that a step must wait, and takes it after the wait.
  private void submitAfterWait(KeyChange.Builder change) throws InterruptedException {
    assertRefused("; retry in ", () -> submit(change));
    pass(LONG_WAIT);
    submit(change);
  }

  private Set<Integer> publishedTags() {
    return world.caches.at(RrType.DNSKEY).stream()
        .flatMap(rrset -> rrset.records().stream())
        .map(KeyData::tag)
        .collect(Collectors.toSet());
  }

  @Test
  void aZoneWithoutDsFollowsEachStepAtOnce() throws InterruptedException {
    createZone();
    int ksk = submit(add(KSK, 13).setActive(false));
    assertEquals(Optional.empty(), world.cluster.setting(), "the zone counts as unsigned");
    assertRefused(
        "activate and publish a key",
        () -> world.cluster.operations().sign("admin", ZONE, "", Optional.empty()));
    int zsk = submit(add(ZSK, 15));
    assertEquals(Set.of(zsk), publishedTags(), "algorithm 13 does not sign yet");
    assertEquals(1, ManualKeys.warnings(state()).size());
    submit(use(ksk));
    assertEquals(Set.of(ksk, zsk), publishedTags());
    submit(remove(zsk));
    submit(use(ksk).setActive(false));
    assertEquals(Set.of(), publishedTags());
    assertTrue(state().getDormant());
    submit(use(ksk));
    assertEquals(Set.of(ksk), publishedTags());
    submit(use(ksk).setPublished(false));
    submit(remove(ksk));
    assertEquals(SignedZone.getDefaultInstance(), state());
  }

  @Test
  void aZoneAcceptsEditsWhileItsSignaturesAreAboutToBeRemoved() throws InterruptedException {
    createZone();
    int csk = submit(add(KSK, 13));
    world.cluster.changeKey(use(csk).setActive(false));
    var set = RRsetText.newBuilder().setOwner("new").setType("A").addRecords("192.0.2.2");
    world.cluster.edit(
        List.of(
            Operation.newBuilder().setSet(set).build(),
            Operation.newBuilder().setRemoveName("www").build()));
    var answers = world.cluster.served(served, allKeys).answers().keySet();
    assertTrue(
        answers.stream().noneMatch(id -> id.toString().startsWith("www.")), answers::toString);
    assertTrue(
        answers.stream().noneMatch(id -> id.type() == RrType.DNSKEY),
        "a version with unsigned records must publish no keys");
    pass(0);
    assertTrue(state().getDormant());
    assertEquals(Set.of(), publishedTags());
  }

  @Test
  void aZskIsPublishedBeforeItSignsAndAfterItHasSigned() throws InterruptedException {
    int csk = createSecureZone();
    assertRefused("first publish the new key", () -> submit(add(ZSK, 13)));
    int zsk = submit(add(ZSK, 13).setActive(false));
    submitAfterWait(use(zsk));
    assertRefused("first deactivate the key", () -> submit(remove(zsk)));
    submit(use(zsk).setActive(false));
    submitAfterWait(remove(zsk));
    assertEquals(Set.of(csk), publishedTags());
  }

  @Test
  void aWaitingPeriodCountsOnlyWhenAllNodesHaveTheChange() throws InterruptedException {
    createSecureZone();
    world.cluster.setPartitioned(true);
    int zsk = submit(add(ZSK, 13).setActive(false));
    pass(LONG_WAIT);
    world.cluster.setPartitioned(false);
    submitAfterWait(use(zsk));
  }

  @Test
  void anAlgorithmRolloverIsPossibleOnlyInTheSafeOrder() throws InterruptedException {
    int old = createSecureZone();
    assertRefused("active and unpublished", () -> submit(add(KSK, 15)));
    int next = submit(add(KSK, 15).setPublished(false));
    submitAfterWait(use(next));
    pass(LONG_WAIT);
    assertRefused(
        "first replace it with the DS record", () -> submit(use(old).setPublished(false)));
    delegateTo(next);
    pass(HOUR);
    assertRefused("; retry in ", () -> submit(use(old).setPublished(false)));
    pass(LONG_WAIT);
    assertRefused("unpublish its keys", () -> submit(remove(old)));
    submit(use(old).setPublished(false));
    submitAfterWait(remove(old));
    assertEquals(Set.of(next), publishedTags());
  }

  @Test
  void theLastKeyStaysUntilItsDsRecordHasExpired() throws InterruptedException {
    int csk = createSecureZone();
    assertRefused("'dnssec' field to false", () -> submit(use(csk).setActive(false)));
    submit(remove(csk));
    assertEquals(Set.of(csk), publishedTags());
    assertRefused("DNSSEC is being disabled", () -> submit(add(KSK, 13)));
    world.setDelegation(List.of());
    pass(LONG_WAIT);
    assertEquals(Set.of(), publishedTags());
  }

  @Test
  void rolloversStopUntilTheZoneReturnsToTheAutomaticPolicy() throws InterruptedException {
    createZone();
    var operations = world.cluster.operations();
    int csk = submit(add(KSK, 15));
    int unused = submit(add(ZSK, 15).setActive(false));
    pass(LONG_WAIT);
    assertEquals(2, state().getKeysCount(), "although the policy has another algorithm");
    assertEquals(1, world.cluster.report().orElseThrow().getDelegationCount());
    assertRefused(
        "swarmctl dnssec automatic", () -> operations.roll("admin", ZONE, KeyRole.ALL, false));
    assertRefused("key " + unused + " is inactive", () -> operations.automate("admin", ZONE));
    submit(remove(unused));
    delegateTo(csk);
    operations.automate("admin", ZONE);
    pass(LONG_WAIT);
    assertEquals(
        List.of(15, 13), state().getKeysList().stream().map(SigningKey::getAlgorithm).toList());
  }

  @Test
  void aRolloverStopsWhereItIsAndItsWaitingPeriodsStillApply() throws InterruptedException {
    int old = createSecureZone();
    world.cluster.operations().roll("admin", ZONE, KeyRole.ALL, false);
    pass(0);
    int next = ZoneKeys.id(state().getKeys(1));
    submit(use(next));
    pass(LONG_WAIT);
    assertEquals(Set.of(old, next), publishedTags());
    delegateTo(next);
    pass(HOUR);
    submitAfterWait(remove(old));
  }

  @Test
  void keysWithTheSameTagHaveDifferentIds() {
    var key = SigningKey.newBuilder().setAlgorithm(15);
    var first = key.setPublicKey(ByteString.copyFrom(new byte[] {1, 0, 0, 0})).build();
    var second = key.setPublicKey(ByteString.copyFrom(new byte[] {0, 0, 1, 0})).build();
    assertEquals(ZoneKeys.tag(second), ZoneKeys.id(ZoneKeys.withFreeId(first, List.of())));
    assertEquals(
        ZoneKeys.tag(first) + 65_536, ZoneKeys.id(ZoneKeys.withFreeId(second, List.of(first))));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noAcceptedRandomStepMakesTheZoneBogus(long seed) throws InterruptedException {
    world = new RolloverSimWorld(seed, _ -> {});
    createSecureZone();
    int accepted = 0;
    for (int i = 0; i < 150; i++) {
      var keys = state().getKeysList();
      var key = keys.get(world.below(keys.size()));
      if (ZoneKeys.needsDs(key) && world.oneIn(4)) {
        delegateTo(ZoneKeys.id(key));
      }
      var change =
          keys.size() == 1 || keys.size() < 5 && world.oneIn(3)
              ? add(world.pick(KSK, ZSK), world.pick(13, 15))
              : world.oneIn(3) ? remove(ZoneKeys.id(key)) : use(ZoneKeys.id(key));
      try {
        submit(change.setActive(world.oneIn(2)).setPublished(!world.oneIn(3)));
        accepted++;
      } catch (StatusRuntimeException e) {
        assertEquals(Status.Code.FAILED_PRECONDITION, e.getStatus().getCode());
      }
      pass(world.between(0, world.oneIn(8) ? LONG_WAIT : HOUR));
    }
    assertTrue(accepted > 50 && accepted < 150, accepted + " steps were accepted");
  }
}
