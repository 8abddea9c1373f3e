package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.dnssec.SignedZones.Which;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// What keys of a zone do when. That all of it fits whatever resolvers have is for
/// [SigningYearTest].
class KeyCourseTest {
  private static final DomainName ZONE = DomainName.parse("example.test");
  private static final int MINUTE = 60;
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;
  private static final int SPREAD = 10 * MINUTE;

  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
  private final InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
  private final KeyVault vault = new KeyVault(() -> Optional.of(new byte[32]), new SecureRandom());
  private final Settings settings = TestSettings.of(List.of(vault.begin().orElseThrow()));
  private final KeyMaker maker = new KeyMaker(() -> settings, vault, clock, new SecureRandom());

  private SigningPolicy policy = policy(HOUR);
  private int zoneTtl = 2 * HOUR;
  private SignedZone zone = maker.first(ZONE, "", maker.seal());

  private static SigningPolicy policy(int keyTtl) {
    return SigningPolicy.newBuilder()
        .setAlgorithm(13)
        .setKeyTtlSeconds(keyTtl)
        .setSpreadSeconds(SPREAD)
        .build();
  }

  /// Lets time pass, and the leader look until there is nothing to do.
  private void pass(int seconds) {
    nowMillis += 1_000L * seconds;
    SignedZone before;
    do {
      before = zone;
      zone = KeyCourse.next(zone, policy, new KeyCourse.Facts(nowMillis, zoneTtl, Set.of()));
    } while (!before.equals(zone));
  }

  private void roll(Which which, boolean atOnce) {
    var next = maker.rolled(ZONE, zone, policy, which, atOnce);
    zone = atOnce ? KeyCourse.hurried(zone, next) : next;
    pass(0);
  }

  /// The parent has what it is to have, and somebody says so.
  private void publish() {
    var tags =
        zone.getKeysList().stream()
            .filter(ZoneKeys::isForParent)
            .map(ZoneKeys::tag)
            .collect(Collectors.toSet());
    zone = KeyCourse.atParent(zone, zone.getEnding() ? Set.of() : tags, HOUR, nowMillis);
    pass(0);
  }

  private void establish() {
    pass(0);
    pass(2 * DAY);
    publish();
    pass(2 * DAY);
    assertEquals("ACTIVE ACTIVE", stages());
  }

  /// Of each key for the zone, and as an entry point.
  private String stages() {
    return zone.getKeysList().stream()
        .map(key -> key.getZone().getStage() + " " + key.getEntry().getStage())
        .collect(Collectors.joining(", "))
        .replace("STAGE_UNSPECIFIED", "-");
  }

  private NextStep nextStep() {
    return NextStep.of(zone, policy, zoneTtl).orElseThrow();
  }

  @Test
  void aKeyIsReplaced() {
    establish();
    roll(Which.ALL, false);
    assertEquals("ACTIVE ACTIVE, COMING COMING", stages());
    pass(HOUR + SPREAD);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", stages());
    pass(DAY);
    assertEquals("- REPLACED, ACTIVE WANTED", stages());
    publish();
    assertEquals("- REPLACED, ACTIVE ACTIVE", stages());
    pass(HOUR + SPREAD);
    assertEquals("ACTIVE ACTIVE", stages());
  }

  /// Caches have the former keys with the TTL that these had.
  @Test
  void aShorterTtlOfTheKeysCountsOnceTheLongerOneIsOver() {
    policy = policy(DAY);
    establish();
    policy = policy(MINUTE);
    pass(0);
    roll(Which.ALL, false);
    pass(DAY + SPREAD - 1);
    assertEquals("ACTIVE ACTIVE, COMING COMING", stages());
    pass(1);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", stages());
    publish();
    pass(2 * DAY);
    roll(Which.ALL, false);
    pass(MINUTE + SPREAD);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", stages());
  }

  @Test
  void aShorterTtlOfTheZoneCountsOnceTheLongerOneIsOver() {
    establish();
    zoneTtl = DAY;
    pass(HOUR);
    roll(Which.ALL, false);
    pass(HOUR + SPREAD);
    zoneTtl = MINUTE;
    pass(0);
    pass(DAY + SPREAD - 1);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", stages());
    pass(1);
    assertEquals("- REPLACED, ACTIVE WANTED", stages());
  }

  /// A resolver that has trusted the keys wants signatures for as long as it has these.
  @Test
  void signaturesStayUntilNobodyTrustsTheKeys() {
    establish();
    zone = KeyCourse.ended(zone, false);
    pass(DAY);
    assertFalse(zone.getStripping(), "the parent still has the DS record");
    publish();
    pass(2 * HOUR + SPREAD - 1);
    assertFalse(zone.getStripping());
    assertEquals(nowMillis + 1_000, nextStep().atMillis());
    pass(1);
    assertTrue(zone.getStripping());
  }

  /// What was known of the parent before somebody ended the signing says nothing of it now.
  @Test
  void whatTheParentHadBeforeDoesNotEndTheSigning() {
    establish();
    zone = KeyCourse.ended(zone, false);
    publish();
    pass(HOUR);
    zone = KeyCourse.resumed(zone, nowMillis);
    pass(0);
    assertEquals("ACTIVE WANTED", stages());
    pass(30 * DAY);
    zone = KeyCourse.ended(zone, false);
    pass(DAY);
    assertFalse(zone.getStripping(), "the parent may have its DS record again");
  }

  @Test
  void aZoneThatHasLostItsSignaturesBeginsAnew() {
    establish();
    zone = KeyCourse.ended(zone, true);
    zone = KeyCourse.resumed(zone, nowMillis);
    pass(0);
    assertEquals("ACTIVE COMING", stages());
    pass(2 * HOUR + SPREAD - 1);
    assertEquals("ACTIVE COMING", stages());
    pass(1);
    assertEquals("ACTIVE WANTED", stages());
  }

  @Test
  void keysRestWhileTheSigningEnds() {
    establish();
    roll(Which.ALL, false);
    zone = KeyCourse.ended(zone, false);
    roll(Which.ALL, false);
    pass(DAY);
    assertEquals("ACTIVE ACTIVE, COMING COMING", stages());
  }

  /// Somebody says twice that the parent has the DS record, a little later.
  @Test
  void theParentIsLedToOneKeyAfterTheOther() {
    pass(0);
    pass(2 * HOUR + SPREAD);
    roll(Which.ALL, false);
    pass(HOUR + SPREAD);
    pass(DAY);
    assertEquals("- WANTED, ACTIVE COMING", stages());
    publish();
    publish();
    assertEquals("- ACTIVE, ACTIVE COMING", stages());
    pass(HOUR + SPREAD);
    assertEquals("- REPLACED, ACTIVE WANTED", stages());
  }

  @Test
  void whoeverAsksTwiceGetsOneKey() {
    establish();
    roll(Which.ALL, false);
    roll(Which.ALL, false);
    assertEquals("ACTIVE ACTIVE, COMING COMING", stages());
  }

  @Test
  void aKeyThatSomebodyElseMayHaveIsPassedOver() {
    establish();
    roll(Which.ALL, false);
    roll(Which.ALL, true);
    assertEquals("REPLACED REPLACED, ACTIVE WANTED", stages());
  }

  /// Resolvers may still have the zone without signatures.
  @Test
  void hasteDoesNotLeadTheParentToTheFirstKeyEarlier() {
    pass(0);
    roll(Which.ALL, true);
    assertEquals("REPLACED -, ACTIVE COMING", stages());
  }

  /// Resolvers that know of an algorithm want signatures by it.
  @Test
  void anotherAlgorithmIsShownOnceItHasSignedEverything() {
    policy = policy.toBuilder().setTwoKeys(true).build();
    establish();
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(Which.ENTRY, false);
    roll(Which.ENTRY, false);
    assertEquals("ACTIVE ACTIVE, - EARLY, EARLY -", stages());
    pass(2 * HOUR + SPREAD);
    assertEquals("ACTIVE ACTIVE, - COMING, ACTIVE -", stages());
  }

  @Test
  void theOnlyAlgorithmStaysUntilTheNextOneIsThere() {
    pass(0);
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(Which.ALL, true);
    assertEquals("ACTIVE COMING, EARLY EARLY", stages());
  }

  /// A key that signs no more would show an algorithm of which no other key is there.
  @Test
  void allKeysOfTheFormerAlgorithmGoTogether() {
    establish();
    policy = policy.toBuilder().setAlgorithm(15).build();
    roll(Which.ALL, false);
    pass(2 * HOUR + SPREAD);
    pass(HOUR + SPREAD);
    assertEquals("ACTIVE REPLACED, ACTIVE WANTED", stages());
    publish();
    policy = policy.toBuilder().setAlgorithm(13).setTwoKeys(true).build();
    roll(Which.ZONE, false);
    assertEquals("ACTIVE REPLACED, ACTIVE ACTIVE, COMING -", stages());
    pass(HOUR + SPREAD);
    assertEquals("ACTIVE ACTIVE, LATE -", stages());
  }

  @Test
  void nothingIsToldOfAFormerKeyBeforeTheParentFollows() {
    establish();
    roll(Which.ALL, false);
    pass(HOUR + SPREAD);
    pass(DAY);
    assertEquals(0, nextStep().atMillis());
    int next = ZoneKeys.tag(zone.getKeys(1));
    assertTrue(nextStep().text().contains("the DS record of key " + next), nextStep().text());
    publish();
    int former = ZoneKeys.tag(zone.getKeys(0));
    assertEquals(
        new NextStep("key " + former + " goes", nowMillis + 1_000L * (HOUR + SPREAD)), nextStep());
  }

  /// DS records and signatures name keys by their tags.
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
    var keys = new KeyMaker(() -> settings, vault, clock, same);
    zone = keys.first(ZONE, "", keys.seal());
    zone = keys.rolled(ZONE, zone, policy, Which.ALL, true);
    assertEquals(2, zone.getKeysCount());
    assertNotEquals(tag(0), tag(1));
  }

  private int tag(int number) {
    SigningKey key = zone.getKeys(number);
    return ZoneKeys.tag(key);
  }
}
