package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.offline.KeyRequest;
import io.swarmdns.zone.offline.KeyResponse;
import io.swarmdns.zone.offline.RequestText;
import io.swarmdns.zone.sign.JavaSignatures;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.sign.ZoneKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A zone whose KSK is outside the swarm has signatures of its keys at any moment, while the keys
/// in the swarm are replaced, and the KSK itself.
class OfflineCourseTest {
  private static final DomainName ZONE = DomainName.parse("example.test");
  private static final int ZONE_TTL = 86_400;
  private static final int HOLD = 8 * 86_400;
  private static final SigningPolicy POLICY =
      SigningPolicy.newBuilder().setZoneKeyDays(30).setKeyTtlSeconds(7_200).build();

  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
  private final InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
  private final KeyVault vault = new KeyVault(() -> Optional.of(new byte[32]), new SecureRandom());
  private final Settings settings = TestSettings.of(List.of(vault.begin().orElseThrow()));
  private final KeyMaker maker = new KeyMaker(() -> settings, vault, clock, new SecureRandom());
  private final Set<Integer> zoneKeys = new HashSet<>();
  private SignedZone zone = maker.first(ZONE, "", maker.seal());

  private static ZoneKey ksk() {
    var pair = SigningAlgorithm.ECDSAP256SHA256.generate();
    byte[] shown = SigningAlgorithm.ECDSAP256SHA256.publicKeyData(pair.getPublic());
    return new ZoneKey(
        KeyData.of(257, 13, shown),
        new JavaSignatures(SigningAlgorithm.ECDSAP256SHA256, pair.getPrivate()));
  }

  private KeyRequest request(int days, boolean online) {
    long until = nowMillis + Duration.ofDays(days).toMillis();
    zone = new PlannedKeys(maker, ZONE, POLICY).until(zone, until, online);
    var waits = new KeyWaits(zone, POLICY, ZONE_TTL);
    var request =
        new OfflineRequest(
                ZONE,
                zone,
                nowMillis / 1_000,
                HOLD,
                (waits.zoneMillis(waits.keysMillis(nowMillis)) - nowMillis) / 1_000)
            .until(until / 1_000, POLICY.getKeyTtlSeconds());
    return RequestText.read(RequestText.write(request));
  }

  private void take(KeyResponse response) {
    var read = KeyResponse.read(response.write().replace("\n", "\r\n\r\n"));
    zone = new OfflineResponse(ZONE, read, nowMillis).taken(zone, POLICY);
  }

  private static Set<Integer> forParent(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(ZoneKeys::isForParent)
        .map(ZoneKeys::tag)
        .collect(Collectors.toSet());
  }

  /// One look at the zone, whose parent does what it is asked a day later.
  private void look() {
    var wanted =
        zone.getKeysList().stream()
            .filter(key -> key.getEntry().getStage() == Stage.WANTED)
            .filter(key -> nowMillis - key.getEntry().getSinceMillis() > 86_400_000)
            .findFirst();
    if (wanted.isPresent()) {
      zone = KeyCourse.atParent(zone, forParent(zone), 3_600, nowMillis);
    }
    var facts = new KeyCourse.Facts(nowMillis, ZONE_TTL, Set.of());
    zone =
        zone.hasOffline()
            ? new OfflineCourse(ZONE, POLICY, facts).next(zone)
            : KeyCourse.next(zone, POLICY, facts);
    zone.getKeysList().stream()
        .filter(key -> key.getZone().getStage() == Stage.ACTIVE)
        .forEach(key -> zoneKeys.add(ZoneKeys.tag(key)));
  }

  private int secondsLeft() {
    return OfflineKeys.secondsLeft(ZONE, zone, POLICY, nowMillis);
  }

  /// @param secondsLeft that signatures hold at any moment
  private void pass(int days, int secondsLeft) {
    for (int hour = 0; hour < 24 * days; hour += 3) {
      nowMillis += 3 * 3_600_000;
      look();
      if (zone.hasOffline()) {
        assertTrue(secondsLeft() >= secondsLeft, () -> clock.instant() + " " + secondsLeft());
      }
    }
  }

  /// As long as secondaries may answer with them.
  private void pass(int days) {
    pass(days, HOLD);
  }

  private List<Integer> ksks() {
    return zone.getKeysList().stream().filter(SigningKey::hasEntry).map(ZoneKeys::tag).toList();
  }

  @Test
  void aKskOutsideTakesOverAndIsReplacedAndComesBack() {
    pass(10);
    var first = ksk();
    take(KeyResponse.sign(request(180, false), List.of(first)));
    pass(140);
    assertEquals(List.of(first.tag()), ksks());
    assertTrue(zoneKeys.size() >= 5, zoneKeys::toString);

    var second = ksk();
    var request = request(180, false);
    take(KeyResponse.sign(request, List.of(first, second)));
    pass(20);
    assertEquals(List.of(second.tag()), ksks());
    assertThrows(
        IllegalArgumentException.class,
        () -> KeyResponse.sign(request(180, false), List.of(first)));

    take(KeyResponse.sign(request(90, true), List.of(second)));
    pass(20);
    assertFalse(zone.hasOffline());
    assertEquals(1, ksks().size());
    assertFalse(ksks().contains(second.tag()));
  }

  /// A swarm that nobody had running for weeks finds signatures for what it has then.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void whoeverIsLateGoesOn(long seed) {
    var random = new Random(seed);
    pass(10);
    take(KeyResponse.sign(request(360, false), List.of(ksk())));
    pass(20);
    for (int i = 0; i < 5; i++) {
      nowMillis += Duration.ofDays(random.nextInt(50)).toMillis();
      look();
      pass(random.nextInt(15), 1);
    }
  }

  @Test
  void whatDoesNotFitIsRefused() {
    pass(10);
    var ksk = ksk();
    var request = request(180, false);
    var text = KeyResponse.sign(request, List.of(ksk)).write();
    for (var changed :
        List.of(
            text.replace("example.test.", "other.test."),
            text.substring(0, text.length() / 2),
            text.replaceFirst("ttl: 7200", "ttl: 7201"),
            RequestText.write(request))) {
      assertThrows(IllegalArgumentException.class, () -> KeyResponse.read(changed));
    }
    take(KeyResponse.read(text));
    nowMillis += 1_000;
    var other = KeyResponse.sign(request, List.of(ksk()));
    assertThrows(IllegalArgumentException.class, () -> take(other));
    nowMillis += Duration.ofDays(200).toMillis();
    assertThrows(IllegalArgumentException.class, () -> take(KeyResponse.read(text)));
  }
}
