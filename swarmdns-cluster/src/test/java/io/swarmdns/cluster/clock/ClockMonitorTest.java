package io.swarmdns.cluster.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.ClockSkew;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockMonitorTest {
  private static final Duration YEAR = Duration.ofDays(365);
  private Instant calendar = Instant.parse("2027-01-01T00:00:00Z");
  private long nanos;

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path directory;

  private ClockMonitor start() {
    return new ClockMonitor(
        new ClockFile(new ClusterFiles(directory)), () -> calendar, () -> nanos);
  }

  private void run(Duration time) {
    calendar = calendar.plus(time);
    nanos += time.toNanos();
  }

  @Test
  void theDoubtEndsWhenTheClockReturns() {
    var clock = start();
    var right = calendar;
    for (var wrong : List.of(right.plus(YEAR), right.minusSeconds(7_200), Instant.EPOCH)) {
      calendar = wrong;
      assertTrue(clock.isInDoubt());
      assertFalse(clock.notBehind().instant().isBefore(right));
      assertEquals(right, clock.monotonic().instant());
      calendar = right;
      assertFalse(clock.isInDoubt());
    }
  }

  @Test
  void aNewNodeExpectsTheTimeOfItsCluster() {
    var right = calendar;
    calendar = right.plus(YEAR);
    var clock = start();
    clock.confirm(right.toEpochMilli());
    assertTrue(clock.isInDoubt());
    calendar = right;
    assertFalse(clock.isInDoubt());
  }

  @Test
  void aDowntimeIsDoubtedForADayOfRunningTime() {
    start().close();
    calendar = calendar.plus(YEAR);
    for (int restart = 0; restart < 4; restart++) {
      try (var clock = start()) {
        assertTrue(clock.isInDoubt());
        run(ClockMonitor.PROBATION.dividedBy(4));
      }
    }
    assertFalse(start().isInDoubt());
  }

  @Test
  void onlyTimeInAgreementCounts() {
    var clock = start();
    clock.setAgreement(ClockSkew.Agreement.OUTVOTED);
    clock.confirm(calendar.toEpochMilli());
    assertTrue(clock.isInDoubt());
    calendar = calendar.plus(YEAR);
    clock.setAgreement(ClockSkew.Agreement.NO_MAJORITY);
    run(YEAR);
    clock.setAgreement(ClockSkew.Agreement.AGREES);
    assertTrue(clock.isInDoubt());
    run(ClockMonitor.PROBATION);
    assertFalse(clock.isInDoubt());
  }

  @Test
  void aConfirmationAppliesOnlyToItsOwnTime() {
    var clock = start();
    long before = calendar.toEpochMilli();
    calendar = calendar.plus(YEAR);
    clock.confirm(before);
    assertTrue(clock.isInDoubt());
    clock.confirm(calendar.toEpochMilli());
    assertFalse(clock.isInDoubt());
  }

  /// The machine boots with the time of its shutdown, or with a clock that has been reset.
  @ParameterizedTest
  @ValueSource(strings = {"2027-01-01T00:00:00Z", "1970-01-01T00:00:00Z"})
  void aClockThatIsCorrectedAfterTheBootAgreesWithTheClustersTime(Instant bootTime) {
    start().close();
    var clusterTime = calendar.plus(Duration.ofDays(3));
    calendar = bootTime;
    var clock = start();
    clock.confirm(clusterTime.minus(Duration.ofMinutes(29)).toEpochMilli());
    run(Duration.ofHours(2));

    calendar = clusterTime.plus(YEAR);
    assertTrue(clock.isInDoubt());
    calendar = clusterTime.plus(Duration.ofHours(2));
    assertFalse(clock.isInDoubt());
    clock.setAgreement(ClockSkew.Agreement.OUTVOTED);
    assertTrue(clock.isInDoubt());
  }

  @Test
  void anOutdatedClusterTimeConfirmsNoStepBack() {
    start().close();
    var clock = start();
    var outdated = calendar.minus(Duration.ofDays(3));
    clock.confirm(outdated.toEpochMilli());
    calendar = outdated;
    assertTrue(clock.isInDoubt());
  }

  @Test
  void theTimeBeforeADowntimeConfirmsNoStepBackAfterTheProbation() {
    start().close();
    long beforeMillis = calendar.toEpochMilli();
    calendar = calendar.plus(YEAR);
    var clock = start();
    clock.confirm(beforeMillis);
    run(ClockMonitor.PROBATION);
    assertFalse(clock.isInDoubt());
    calendar = calendar.minus(YEAR);
    assertTrue(clock.isInDoubt());
  }

  @Test
  void aDowntimeBeforeTheUpgradeIsNoticed() throws IOException {
    Files.writeString(
        directory.resolve("contact"), "silent 0 at " + calendar.minus(YEAR).toEpochMilli());
    assertTrue(start().isInDoubt());
  }
}
