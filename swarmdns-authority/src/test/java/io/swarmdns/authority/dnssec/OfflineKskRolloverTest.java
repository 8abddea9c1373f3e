package io.swarmdns.authority.dnssec;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.dnssec.operator.KskRequestBuilder;
import io.swarmdns.authority.dnssec.operator.KskResponseImport;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.TestSettings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.name.ZoneId;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a zone with an offline KSK always has a validly signed DNSKEY RRset, during
/// rollovers of both the cluster's keys and the offline KSK.
@Tag("slow")
class OfflineKskRolloverTest {
  private static final ZoneId ZONE = ZoneId.ofOrigin("example.test");
  private static final int ZONE_TTL = 86_400;
  private static final int MIN_VALIDITY = 8 * 86_400;
  private static final SigningPolicy POLICY =
      SigningPolicy.newBuilder().setZoneKeyDays(30).setKeyTtlSeconds(7_200).build();

  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
  private final NodeClock clock = new AlwaysTrustedClock(() -> Instant.ofEpochMilli(nowMillis));
  private final SecureRandom random = new SeededSecureRandom(1);
  private final ZoneKeySealer sealer = new ZoneKeySealer(() -> Optional.of(new byte[32]), random);
  private final Settings settings = TestSettings.of(List.of(sealer.newSeal().orElseThrow()));
  private final ZoneKeyGenerator generator =
      new ZoneKeyGenerator(() -> settings, sealer, clock, random);
  private final Set<Integer> zoneKeys = new HashSet<>();
  private SignedZone zone = generator.initialKeys(ZONE, "", generator.seal());

  private ZoneKey ksk() {
    var pair = SigningAlgorithm.ECDSAP256SHA256.generate(random);
    byte[] shown = SigningAlgorithm.ECDSAP256SHA256.publicKeyData(pair.getPublic());
    return new ZoneKey(
        KeyData.of(257, 13, shown),
        new JavaSignatures(SigningAlgorithm.ECDSAP256SHA256, pair.getPrivate()));
  }

  private KeyRequest request(int days, boolean online) {
    long until = nowMillis + Duration.ofDays(days).toMillis();
    zone = new KeyPregenerator(generator, ZONE, POLICY).generateUntil(zone, until, online);
    var waits = new RolloverTiming(zone, POLICY, ZONE_TTL);
    var request =
        new KskRequestBuilder(
                ZONE.origin(),
                zone,
                nowMillis / 1_000,
                MIN_VALIDITY,
                (waits.zoneExpiry(waits.dnskeyExpiry(nowMillis)) - nowMillis) / 1_000)
            .build(until / 1_000, POLICY.getKeyTtlSeconds());
    return RequestText.read(RequestText.write(request, ZoneId.DEFAULT_VIEW));
  }

  private void importResponse(KeyResponse response) {
    var read = KeyResponse.read(response.write(ZoneId.DEFAULT_VIEW).replace("\n", "\r\n\r\n"));
    zone = new KskResponseImport(ZONE, read, nowMillis).applyTo(zone, POLICY);
  }

  private static Set<Integer> dsTags(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(ZoneKeys::needsDs)
        .map(ZoneKeys::tag)
        .collect(Collectors.toSet());
  }

  /// Runs one rollover check. The parent zone publishes a requested DS record after one day.
  private void poll() {
    var wanted =
        zone.getKeysList().stream()
            .filter(key -> key.getEntry().getStage() == Stage.WANTED)
            .filter(key -> nowMillis - key.getEntry().getSinceMillis() > 86_400_000)
            .findFirst();
    if (wanted.isPresent()) {
      zone = KeyRollover.withParentDs(zone, dsTags(zone), 3_600, nowMillis);
    }
    var facts = new KeyRollover.Inputs(nowMillis, ZONE_TTL, Set.of());
    zone =
        zone.hasOffline()
            ? new OfflineKskRollover(ZONE.origin(), POLICY, facts).next(zone, trustedAt(nowMillis))
            : KeyRollover.next(zone, POLICY, facts, trustedAt(nowMillis));
    zone.getKeysList().stream()
        .filter(key -> key.getZone().getStage() == Stage.ACTIVE)
        .forEach(key -> zoneKeys.add(ZoneKeys.tag(key)));
  }

  private int secondsLeft() {
    return OfflineKsks.secondsLeft(ZONE.origin(), zone, POLICY, nowMillis);
  }

  /// @param secondsLeft the minimum remaining validity that the signatures must have at all times
  private void advance(int days, int secondsLeft) {
    for (int hour = 0; hour < 24 * days; hour += 3) {
      nowMillis += 3 * 3_600_000;
      poll();
      if (zone.hasOffline()) {
        assertTrue(secondsLeft() >= secondsLeft, () -> clock.instant() + " " + secondsLeft());
      }
    }
  }

  /// Advances the clock. The signatures must remain valid for as long as secondary servers may
  /// serve them.
  private void advance(int days) {
    advance(days, MIN_VALIDITY);
  }

  private List<Integer> ksks() {
    return zone.getKeysList().stream().filter(SigningKey::hasEntry).map(ZoneKeys::tag).toList();
  }

  @Test
  void aKskGoesOfflineRollsOverAndReturnsOnline() {
    advance(10);
    var first = ksk();
    importResponse(KeyResponse.sign(request(180, false), List.of(first)));
    advance(140);
    assertEquals(List.of(first.tag()), ksks());
    assertTrue(zoneKeys.size() >= 5, zoneKeys::toString);

    var second = ksk();
    var request = request(180, false);
    importResponse(KeyResponse.sign(request, List.of(first, second)));
    advance(20);
    assertEquals(List.of(second.tag()), ksks());
    assertThrows(
        IllegalArgumentException.class,
        () -> KeyResponse.sign(request(180, false), List.of(first)));

    importResponse(KeyResponse.sign(request(90, true), List.of(second)));
    advance(20);
    assertFalse(zone.hasOffline());
    assertEquals(1, ksks().size());
    assertFalse(ksks().contains(second.tag()));
  }

  /// After weeks of downtime, the cluster must still have pre-made signatures for its DNSKEY RRset.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void rolloversResumeAfterLongDowntime(long seed) {
    var days = new Random(seed);
    advance(10);
    importResponse(KeyResponse.sign(request(360, false), List.of(ksk())));
    advance(20);
    for (int i = 0; i < 5; i++) {
      nowMillis += Duration.ofDays(days.nextInt(50)).toMillis();
      poll();
      advance(days.nextInt(15), 1);
    }
  }

  @Test
  void invalidKskResponsesAreRejected() {
    advance(10);
    var ksk = ksk();
    var request = request(180, false);
    var text = KeyResponse.sign(request, List.of(ksk)).write(ZoneId.DEFAULT_VIEW);
    for (var changed :
        List.of(
            text.replace("example.test.", "other.test."),
            text.substring(0, text.length() / 2),
            text.replaceFirst("ttl: 7200", "ttl: 7201"),
            RequestText.write(request, ZoneId.DEFAULT_VIEW))) {
      assertThrows(IllegalArgumentException.class, () -> KeyResponse.read(changed));
    }
    importResponse(KeyResponse.read(text));
    nowMillis += 1_000;
    var other = KeyResponse.sign(request, List.of(ksk()));
    assertThrows(IllegalArgumentException.class, () -> importResponse(other));
    nowMillis += Duration.ofDays(200).toMillis();
    assertThrows(IllegalArgumentException.class, () -> importResponse(KeyResponse.read(text)));
  }
}
