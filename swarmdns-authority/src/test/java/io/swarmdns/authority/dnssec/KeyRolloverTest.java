package io.swarmdns.authority.dnssec;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.FutureTimes;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.name.ZoneId;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests the key state transitions of a rollover and their timing. [RolloverSimulationTest] checks
/// that the zone stays valid for any resolver cache contents.
class KeyRolloverTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.test");
  private static final int MINUTE = 60;
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;
  private static final int PROPAGATION = 10 * MINUTE;

  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
  private final NodeClock clock = new AlwaysTrustedClock(() -> Instant.ofEpochMilli(nowMillis));
  private final SecureRandom random = new SeededSecureRandom(1);
  private final ZoneKeySealer sealer = new ZoneKeySealer(() -> Optional.of(new byte[32]), random);
  private final Settings settings = TestSettings.of(List.of(sealer.newSeal().orElseThrow()));
  private final ZoneKeyGenerator generator =
      new ZoneKeyGenerator(() -> settings, sealer, clock, random);

  private SigningPolicy policy = policy(HOUR);
  private int zoneTtl = 2 * HOUR;
  private SignedZone zone = generator.initialKeys(ZONE, "", generator.seal());

  private static SigningPolicy policy(int keyTtl) {
    return SigningPolicy.newBuilder()
        .setAlgorithm(13)
        .setKeyTtlSeconds(keyTtl)
        .setSpreadSeconds(PROPAGATION)
        .build();
  }

  /// Advances the clock, then applies rollover steps until none is due.
  private void advance(int seconds) {
    nowMillis += 1_000L * seconds;
    SignedZone before;
    do {
      before = zone;
      var inputs = new KeyRollover.Inputs(nowMillis, zoneTtl, Set.of());
      zone = KeyRollover.next(zone, policy, inputs, trustedAt(nowMillis));
    } while (!before.equals(zone));
  }

  private void roll(KeyRole which, boolean atOnce) {
    var next = generator.startRollover(ZONE, zone, policy, which, atOnce);
    zone = atOnce ? KeyRollover.expedite(zone, next) : next;
    advance(0);
  }

  /// Simulates an operator's confirmation that the parent zone has the requested DS records.
  private void publishDs() {
    var tags =
        zone.getKeysList().stream()
            .filter(ZoneKeys::needsDs)
            .map(ZoneKeys::tag)
            .collect(Collectors.toSet());
    zone = KeyRollover.withParentDs(zone, zone.getEnding() ? Set.of() : tags, HOUR, nowMillis);
    advance(0);
  }

  private void establish() {
    advance(0);
    advance(2 * DAY);
    publishDs();
    advance(2 * DAY);
    assertEquals("ACTIVE ACTIVE", states());
  }

  /// Returns the state of each key, first in the ZSK role and then in the KSK role.
  private String states() {
    return zone.getKeysList().stream()
        .map(key -> key.getZone().getStage() + " " + key.getEntry().getStage())
        .collect(Collectors.joining(", "))
        .replace("STAGE_UNSPECIFIED", "-");
  }

  private RolloverStep nextStep() {
    return RolloverStep.of(zone, policy, zoneTtl).orElseThrow();
  }

  @Test
  void aRolloverPassesThroughAllStates() {
    establish();
    roll(KeyRole.ALL, false);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
    advance(HOUR + PROPAGATION);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
    advance(DAY);
    assertEquals("- REPLACED, ACTIVE WANTED", states());
    publishDs();
    assertEquals("- REPLACED, ACTIVE ACTIVE", states());
    advance(HOUR + PROPAGATION);
    assertEquals("ACTIVE ACTIVE", states());
  }

  @Test
  void whileTheClockIsInDoubtOnlyAnExpeditedRolloverProceeds() {
    establish();
    roll(KeyRole.ALL, false);
    var farAhead = new KeyRollover.Inputs(nowMillis + 400_000L * DAY, zoneTtl, Set.of());
    zone = KeyRollover.nextWithoutWaits(zone, policy, farAhead);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
    zone =
        KeyRollover.expedite(zone, generator.startRollover(ZONE, zone, policy, KeyRole.ALL, true));
    zone = KeyRollover.nextWithoutWaits(zone, policy, farAhead);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
  }

  @Test
  void aRolloverThatIsDatedInTheFutureWaitsItsNormalTime() {
    establish();
    nowMillis += 200_000L * DAY;
    roll(KeyRole.ALL, false);
    nowMillis -= 200_000L * DAY;
    zone =
        new FutureTimes(trustedAt(nowMillis))
            .corrected(Setting.newBuilder().setSignedZone(zone).build())
            .getSignedZone();
    advance(HOUR + PROPAGATION - 1);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
    advance(1);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
  }

  /// Resolvers have cached the old DNSKEY RRset with the old TTL.
  @Test
  void aLoweredDnskeyTtlAppliesAfterTheOldTtlExpires() {
    policy = policy(DAY);
    establish();
    policy = policy(MINUTE);
    advance(0);
    roll(KeyRole.ALL, false);
    advance(DAY + PROPAGATION - 1);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
    advance(1);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
    publishDs();
    advance(2 * DAY);
    roll(KeyRole.ALL, false);
    advance(MINUTE + PROPAGATION);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
  }

  @Test
  void aLoweredZoneTtlAppliesAfterTheOldTtlExpires() {
    establish();
    zoneTtl = DAY;
    advance(HOUR);
    roll(KeyRole.ALL, false);
    advance(HOUR + PROPAGATION);
    zoneTtl = MINUTE;
    advance(0);
    advance(DAY + PROPAGATION - 1);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
    advance(1);
    assertEquals("- REPLACED, ACTIVE WANTED", states());
  }

  /// A resolver that has validated the DNSKEY RRset requires signatures for as long as it caches
  /// that RRset.
  @Test
  void signaturesStayUntilDsAndDnskeyExpire() {
    establish();
    zone = KeyRollover.startUnsigning(zone, false);
    advance(DAY);
    assertFalse(zone.getStripping(), "the parent still has the DS record");
    publishDs();
    advance(2 * HOUR + PROPAGATION - 1);
    assertFalse(zone.getStripping());
    assertEquals(nowMillis + 1_000, nextStep().atMillis());
    advance(1);
    assertTrue(zone.getStripping());
  }

  /// An observation of the parent zone's DS records from an earlier attempt to disable DNSSEC must
  /// not count for a later attempt.
  @Test
  void aStaleDsObservationDoesNotEndSigning() {
    establish();
    zone = KeyRollover.startUnsigning(zone, false);
    publishDs();
    advance(HOUR);
    zone = KeyRollover.resumeSigning(zone, nowMillis);
    advance(0);
    assertEquals("ACTIVE WANTED", states());
    advance(30 * DAY);
    zone = KeyRollover.startUnsigning(zone, false);
    advance(DAY);
    assertFalse(zone.getStripping(), "the parent may have its DS record again");
  }

  @Test
  void aStrippedZoneRestartsInitialSigning() {
    establish();
    zone = KeyRollover.startUnsigning(zone, true);
    zone = KeyRollover.resumeSigning(zone, nowMillis);
    advance(0);
    assertEquals("ACTIVE COMING", states());
    advance(2 * HOUR + PROPAGATION - 1);
    assertEquals("ACTIVE COMING", states());
    advance(1);
    assertEquals("ACTIVE WANTED", states());
  }

  @Test
  void rolloversPauseDuringUnsigning() {
    establish();
    roll(KeyRole.ALL, false);
    zone = KeyRollover.startUnsigning(zone, false);
    roll(KeyRole.ALL, false);
    advance(DAY);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
  }

  /// The operator confirms the DS record twice. The second confirmation must not count for the next
  /// key.
  @Test
  void dsRecordsAreRequestedForOneKeyAtATime() {
    advance(0);
    advance(2 * HOUR + PROPAGATION);
    roll(KeyRole.ALL, false);
    advance(HOUR + PROPAGATION);
    advance(DAY);
    assertEquals("- WANTED, ACTIVE COMING", states());
    publishDs();
    publishDs();
    assertEquals("- ACTIVE, ACTIVE COMING", states());
    advance(HOUR + PROPAGATION);
    assertEquals("- REPLACED, ACTIVE WANTED", states());
  }

  @Test
  void aRepeatedRolloverRequestCreatesOneKey() {
    establish();
    roll(KeyRole.ALL, false);
    roll(KeyRole.ALL, false);
    assertEquals("ACTIVE ACTIVE, COMING COMING", states());
  }

  @Test
  void anEmergencyRolloverDiscardsThePendingKey() {
    establish();
    roll(KeyRole.ALL, false);
    roll(KeyRole.ALL, true);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
  }

  /// Resolvers may still have the unsigned zone in their caches.
  @Test
  void anEmergencyRolloverDoesNotAdvanceTheFirstDs() {
    advance(0);
    roll(KeyRole.ALL, true);
    assertEquals("REPLACED -, ACTIVE COMING", states());
  }

  /// Resolvers may require signatures for every algorithm in the DNSKEY RRset.
  @Test
  void aNewAlgorithmIsPublishedAfterSigningTheZone() {
    policy = policy.toBuilder().setTwoKeys(true).build();
    establish();
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(KeyRole.KSK, false);
    roll(KeyRole.KSK, false);
    assertEquals("ACTIVE ACTIVE, - EARLY, EARLY -", states());
    advance(2 * HOUR + PROPAGATION);
    assertEquals("ACTIVE ACTIVE, - COMING, ACTIVE -", states());
  }

  @Test
  void theOnlyAlgorithmStaysUntilTheNextOneIsThere() {
    advance(0);
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(KeyRole.ALL, true);
    assertEquals("ACTIVE COMING, EARLY EARLY", states());
  }

  /// If a key of the old algorithm stayed published after it stopped signing, the DNSKEY RRset
  /// would contain an algorithm without signatures.
  @Test
  void keysOfTheOldAlgorithmRetireTogether() {
    establish();
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(KeyRole.ALL, false);
    advance(2 * HOUR + PROPAGATION);
    advance(HOUR + PROPAGATION);
    assertEquals("ACTIVE REPLACED, ACTIVE WANTED", states());
    publishDs();
    policy = policy.toBuilder().setAlgorithm(13).setTwoKeys(true).build();
    roll(KeyRole.ZSK, false);
    assertEquals("ACTIVE REPLACED, ACTIVE ACTIVE, COMING -", states());
    advance(HOUR + PROPAGATION);
    assertEquals("ACTIVE ACTIVE, LATE -", states());
  }

  @Test
  void oldKeyRemovalIsAnnouncedOnlyAfterTheDsChange() {
    establish();
    roll(KeyRole.ALL, false);
    advance(HOUR + PROPAGATION);
    advance(DAY);
    assertEquals(0, nextStep().atMillis());
    int next = ZoneKeys.tag(zone.getKeys(1));
    assertTrue(nextStep().text().contains("add the DS record for key " + next), nextStep().text());
    assertTrue(nextStep().text().endsWith("remove those of older keys"), nextStep().text());
    publishDs();
    int former = ZoneKeys.tag(zone.getKeys(0));
    assertEquals("key " + former + " will be removed", nextStep().text());
    assertEquals(nowMillis + 1_000L * (HOUR + PROPAGATION), nextStep().atMillis());
  }

  /// DS and RRSIG records identify keys by their key tags.
  @Test
  void noTwoKeysOfAZoneHaveTheSameTag() {
    var same =
        new SecureRandom() {
          private static final long serialVersionUID = 1;
          private int asked;

          @Override
          public void nextBytes(byte[] bytes) {
            Arrays.fill(bytes, (byte) (1 + asked++ / 4));
          }
        };
    var keys = new ZoneKeyGenerator(() -> settings, sealer, clock, same);
    zone = keys.initialKeys(ZONE, "", keys.seal());
    zone = keys.startRollover(ZONE, zone, policy, KeyRole.ALL, true);
    assertEquals(2, zone.getKeysCount());
    assertNotEquals(tag(0), tag(1));
  }

  private int tag(int number) {
    SigningKey key = zone.getKeys(number);
    return ZoneKeys.tag(key);
  }

  private void seeDs(int ttlSeconds) {
    var needed =
        zone.getKeysList().stream().filter(key -> ZoneKeys.needsDs(key) && !zone.getEnding());
    zone =
        KeyRollover.withParentDs(
            zone, needed.map(ZoneKeys::tag).collect(Collectors.toSet()), ttlSeconds, nowMillis);
    advance(0);
  }

  private void rollUntilTheDsIsWanted() {
    roll(KeyRole.ALL, false);
    advance(3 * DAY);
    advance(3 * DAY);
    assertEquals("- REPLACED, ACTIVE WANTED", states());
  }

  private void assertOldKskStaysFor(int seconds) {
    advance(seconds + PROPAGATION - 1);
    assertEquals("- REPLACED, ACTIVE ACTIVE", states());
    advance(1);
    assertEquals("ACTIVE ACTIVE", states());
  }

  @Test
  void theOldKskOutlastsTheLongestTtlOfItsDsRecord() {
    establish();
    seeDs(2 * DAY);
    seeDs(HOUR);
    rollUntilTheDsIsWanted();
    seeDs(MINUTE);
    assertOldKskStaysFor(2 * DAY);
  }

  @Test
  void aDsRecordWhoseTtlWasNeverSeenIsAssumedToLastOneDay() {
    establish();
    zone = zone.toBuilder().clearParentTtlSeconds().build();
    rollUntilTheDsIsWanted();
    seeDs(MINUTE);
    assertOldKskStaysFor(DAY);
  }

  @Test
  void aConfirmationDoesNotRelyOnAnEarlierDsTtl() {
    establish();
    rollUntilTheDsIsWanted();
    zone = KeyRollover.withConfirmedDs(zone, Set.of(ZoneKeys.tag(zone.getKeys(1))), nowMillis);
    assertOldKskStaysFor(DAY);
  }

  @Test
  void unsigningWaitsForTheLongestDsTtl() {
    establish();
    seeDs(2 * DAY);
    seeDs(MINUTE);
    zone = KeyRollover.startUnsigning(zone, false);
    seeDs(0);
    assertEquals(nowMillis + 1_000L * (2 * DAY + HOUR + PROPAGATION), nextStep().atMillis());
  }

  @Test
  void theLargestPossibleTtlDoesNotOverflow() {
    establish();
    zoneTtl = Integer.MAX_VALUE;
    roll(KeyRole.ALL, false);
    advance(DAY);
    advance(DAY);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", states());
  }
}
