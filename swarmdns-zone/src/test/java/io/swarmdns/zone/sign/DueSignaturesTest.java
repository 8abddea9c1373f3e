package io.swarmdns.zone.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueSignaturesTest {
  private static final DomainName ORIGIN = DomainName.parse("example.test.");
  private static final DomainName FIRST = DomainName.parse("a." + ORIGIN);
  private static final DomainName LAST = DomainName.parse("z." + ORIGIN);
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);
  private static final ZoneKey KEY =
      new ZoneKey(KeyData.of(257, 13, new byte[3]), _ -> new byte[8]);

  private final NameHash hasher = new NameHash(5);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);

  DueSignaturesTest() {
    try (var builder = new ZoneBuilder(ZoneId.of(ORIGIN), hasher)) {
      builder.record(ORIGIN.wire(), ORIGIN.wireLength(), RrType.SOA, 60, new byte[22], 0, 22, 0);
      for (var name : List.of(FIRST, LAST)) {
        builder.record(name.wire(), name.wireLength(), RrType.A, 60, new byte[4], 0, 4, 0);
      }
      store.commit(List.of(new ZoneChange.Replace(builder.build())));
    }
  }

  private static SignatureTimes inDays(int days) {
    return SignatureTimes.at(NOW.plus(Duration.ofDays(days)), Duration.ofDays(7), 0);
  }

  private static SigningPlan plan(SignatureTimes times) {
    var keys = Map.of(RrType.DNSKEY, new RRsetData(60, List.of(KEY.data())));
    return new SigningPlan(keys, List.of(KEY), List.of(KEY), SigningPlan.Denial.NSEC, times);
  }

  private void sign(SignatureTimes times, List<DomainName> names) {
    store.signBy(_ -> Optional.of(new EditSigner(plan(times), hasher)));
    assertInstanceOf(
        Commit.Done.class,
        store.commit(List.of(new ZoneChange.Sign(ZoneId.of(ORIGIN), names, false))));
  }

  private DueSignatures due(int namesMax) {
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return DueSignatures.in(zone.get(), plan(inDays(0)), namesMax);
    }
  }

  private long secondsLeft() {
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      return ValidityPeriod.of(zone.get(), NOW).orElseThrow().secondsLeft(NOW);
    }
  }

  private void assertAllAreReplacedOnce() {
    assertEquals(List.of(ORIGIN, FIRST, LAST), due(10).names());
    sign(inDays(0), due(10).names());
    assertEquals(List.of(), due(10).names());
    long days = Duration.ofSeconds(secondsLeft()).toDays();
    assertTrue(days >= 7 && days <= 14, days + " days");
  }

  /// Earlier versions added the whole SOA EXPIRE to the lifetime.
  @ParameterizedTest
  @ValueSource(longs = {604_800_000, 2_147_483_647})
  void signaturesWithAnUnboundedLifetimeAreReplaced(long expireSeconds) {
    long now = NOW.getEpochSecond();
    int renewal = (int) (now + expireSeconds + 86_400);
    sign(new SignatureTimes((int) now, renewal, renewal + 7 * 86_400, 86_400), List.of());
    assertEquals(expireSeconds == Integer.MAX_VALUE, secondsLeft() < 0);
    assertAllAreReplacedOnce();
  }

  @Test
  void signaturesThatAreNotYetValidAreReplacedUrgently() {
    sign(inDays(25), List.of());
    assertTrue(secondsLeft() < 0);
    assertTrue(due(10).hasInvalid());
    assertFalse(due(10).isRoutine());
    assertAllAreReplacedOnce();
  }

  @Test
  void namesWithExpiredSignaturesComeFirst() {
    sign(inDays(-30), List.of());
    sign(inDays(-9), List.of(ORIGIN, FIRST));
    assertEquals(List.of(LAST, ORIGIN), due(2).names());
  }
}
