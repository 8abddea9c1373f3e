package io.swarmdns.bench.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FaultEffectTest {
  private static final long MILLI = 1_000_000;

  private static Sample acknowledged(long sentMillis, long endedMillis) {
    return new Sample(sentMillis * MILLI, endedMillis * MILLI, Optional.empty());
  }

  @Test
  void aRequestBelongsToTheFaultIfItOverlapsTheFault() {
    var before = acknowledged(0, 99);
    var interrupted = acknowledged(90, 1_100);
    var last = acknowledged(1_990, 2_010);
    var after = acknowledged(2_000, 5_000);
    var effect =
        FaultEffect.of(List.of(before, interrupted, last, after), 100 * MILLI, 2_000 * MILLI);
    assertEquals(
        new FaultEffect(List.of(interrupted, last), List.of(before, after), 1_000), effect);
  }

  @Test
  void aFailedRequestDoesNotEndThePause() {
    var failed = new Sample(0, 500 * MILLI, Optional.of("SERVFAIL"));
    var effect = FaultEffect.of(List.of(acknowledged(50, 900), failed), 0, 1_000 * MILLI);
    assertEquals(900, effect.pauseMillis());
    assertFalse(EffectSummary.of(List.of(effect), FaultEffect::during).meetsAims(Profile.LAN));
  }

  @Test
  void thePercentilesAreThoseOfEachFaultsSlowestRequest() {
    var effects =
        LongStream.rangeClosed(1, 21)
            .mapToObj(i -> List.of(acknowledged(0, 1), acknowledged(0, i * 100)))
            .map(samples -> new FaultEffect(samples, List.of(), 0))
            .toList();
    assertEquals(
        new EffectSummary(21, 42, 0, 1, 1_100, 2_000, 2_100),
        EffectSummary.of(effects, FaultEffect::during));
  }

  @Test
  void eachAimHasItsLimit() {
    assertTrue(summary(1_500, 1_500, 1_500).meetsAims(Profile.LAN));
    assertFalse(summary(100, 100, 1_501).meetsAims(Profile.LAN));
    assertTrue(summary(1_600, 1_999, 3_000).meetsAims(Profile.WAN));
    assertFalse(summary(1_601, 1_999, 3_000).meetsAims(Profile.WAN));
    assertFalse(summary(1_600, 2_000, 3_000).meetsAims(Profile.WAN));
  }

  private static EffectSummary summary(long medianMillis, long p95Millis, long maxMillis) {
    return new EffectSummary(100, 10_000, 0, 0, medianMillis, p95Millis, maxMillis);
  }
}
