package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.remove;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.swarmdns.authority.settings.BackupProgress;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.cluster.clock.ClockFile;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.node.RetentionJob;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.VaultState;
import io.swarmdns.system.TaskMonitor;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when the remains of deleted zones expire. The job runs on `n1`. Both nodes hold the
/// placement groups 0 and 2, so a change that `n1` submits as a follower would be committed too.
class RetentionJobTest {
  private static final ClusterCa AUTHORITY = ClusterCa.found(InstantSource.system()).authority();
  private static final String KEYS = "key {kind: DELETED_ZONE_KEYS name: '%s'} signed_zone {}";

  private final AtomicLong aheadMillis = new AtomicLong();
  private final TestCluster cluster = new TestCluster(AUTHORITY, aheadMillis);
  private long monotonicNanos;
  private boolean isGroupLookupFailing;
  private TestNode n1;
  private TestNode n2;
  private ClockMonitor clock;
  private RetentionJob job;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster.logs.put(0, new SharedEntries("n1"));
    cluster.logs.put(2, new SharedEntries("n1"));
    n1 = new TestNode("n1", directory.resolve("n1"), cluster);
    n2 = new TestNode("n2", directory.resolve("n2"), cluster);
    n1.enrol("n1", Role.PRIMARY, true);
    n1.enrol("n2", Role.PRIMARY, true);
    n1.hold(2);
    n2.open(2);
    clock =
        new ClockMonitor(
            new ClockFile(new ClusterFiles(directory)), n1.context.clock(), () -> monotonicNanos);
    job =
        new RetentionJob(
            "n1",
            n1.context.rootGroup(),
            number -> {
              if (isGroupLookupFailing) {
                throw Status.UNAVAILABLE.asRuntimeException();
              }
              return n1.context.groups().apply(number);
            },
            clock,
            new SecureRandom());
    startJob();
  }

  /// The executor discards the timer's runs, so only the test polls.
  private void startJob() {
    job.start(n1.context.timer(), _ -> {});
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
  }

  private void set(String setting) throws Exception {
    n1.set(TextFormat.parse(setting, Setting.class));
  }

  private TestGroup group(int number) {
    return Objects.requireNonNull(n1.groups.get(number));
  }

  private SharedEntries log(int group) {
    return Objects.requireNonNull(cluster.logs.get(group));
  }

  private void poll() {
    log(0).awaitListeners();
    job.poll();
  }

  /// The first round stores the time, and the second checks the clock against it.
  private void startRetentionTime() {
    poll();
    poll();
  }

  private RetentionTime time() {
    return RetentionTime.of(n1.state.settings()).orElseThrow();
  }

  private void stepClock(Duration step) {
    aheadMillis.addAndGet(step.toMillis());
  }

  private void pass(Duration duration) {
    stepClock(duration);
    monotonicNanos += duration.toNanos();
  }

  /// Stores the current time, as an operator's confirmation does.
  private void confirmTime() throws Exception {
    var next = time().confirm(clock.millis());
    n1.context.settings().change("test", now -> Optional.of(next.store(now)));
  }

  private void age(int days) throws Exception {
    pass(Duration.ofDays(days));
    confirmTime();
  }

  /// Leaves one deleted zone in each group, and the keys of a deleted zone.
  private void deleteZones() throws Exception {
    startRetentionTime();
    for (int group : List.of(0, 2)) {
      assertCommitted(edit(n1, createZone("group" + group + ".test.", group)));
      assertCommitted(edit(n1, remove("group" + group + ".test.")));
    }
    set(KEYS.formatted("signed.test."));
    poll();
  }

  private void recordVault(String node, Duration kept) throws Exception {
    var state =
        VaultState.newBuilder().setHolder(node).setVerified(true).setReadMillis(clock.millis());
    state.getConfigurationBuilder().setKeptMillis(kept.toMillis());
    n1.set(
        Setting.newBuilder()
            .setKey(BackupProgress.vaultStateKey(node))
            .setVaultState(state)
            .build());
  }

  private List<Setting> keys() {
    return List.copyOf(n1.state.settings().all(Kind.DELETED_ZONE_KEYS));
  }

  private String remains() {
    return ((group(0).state.deletedZones().isEmpty() ? "" : "zone0 ")
            + (group(2).state.deletedZones().isEmpty() ? "" : "zone2 ")
            + (keys().isEmpty() ? "" : "keys"))
        .strip();
  }

  @ParameterizedTest
  @CsvSource({
    "29,  false, zone0 zone2 keys",
    "32,  false, ''",
    "130, true,  keys",
    "132, true,  ''"
  })
  void remainsExpireIfNeitherAnUndeleteNorABackupNeedsThem(
      int days, boolean hasBackups, String remains) throws Exception {
    deleteZones();
    age(days);
    if (hasBackups) {
      set("key {kind: SAVED_GROUP name: '0'} saved_group {}");
      recordVault("n1", Duration.ofDays(1));
      recordVault("n2", Duration.ofDays(100));
    }

    poll();

    assertEquals(remains, remains());
  }

  @ParameterizedTest
  @CsvSource({
    "clock in doubt,      zone0 zone2 keys",
    "no contact,          zone0 zone2 keys",
    "follower in group 0, zone0 keys",
    "follower in group 2, zone2"
  })
  void expiryWaitsForATrustedClockAndForLeadership(String obstacle, String remains)
      throws Exception {
    deleteZones();
    age(40);
    switch (obstacle) {
      case "clock in doubt" -> stepClock(Duration.ofHours(2));
      case "no contact" -> n1.log.loseContact();
      case "follower in group 0" -> log(0).elect("n2");
      default -> log(2).elect("n2");
    }

    poll();
    assertEquals(remains, remains());

    aheadMillis.set(Duration.ofDays(40).toMillis());
    n1.log.leader(true);
    log(0).elect("n1");
    log(2).elect("n1");
    poll();
    assertEquals("", remains());
  }

  @Test
  void aConfirmedTimeEndsTheDoubt() throws Exception {
    deleteZones();
    stepClock(Duration.ofDays(40));
    poll();
    assertEquals("zone0 zone2 keys", remains());

    confirmTime();
    poll();

    assertEquals("", remains());
  }

  @Test
  void aNewNodeDoubtsAClockThatDiffersFromTheStoredTime() throws Exception {
    var time = RetentionTime.start(1_000, 1_000);
    n1.context.settings().change("test", now -> Optional.of(time.store(now)));
    assertFalse(clock.isInDoubt());

    startJob();

    assertTrue(clock.isInDoubt());
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n2, false"})
  void theLeaderStartsTheRetentionTime(String leader, boolean starts) throws Exception {
    log(0).elect(leader);

    poll();

    assertEquals(starts, RetentionTime.of(n1.state.settings()).isPresent());
  }

  @ParameterizedTest
  @CsvSource({"10, 0, 0", "90, 0, 1", "90, 120, 0"})
  void aTrustedClockAdvancesTheRetentionTimeWhenAnUpdateIsDue(
      int passedMinutes, int stepMinutes, int advancedHours) {
    startRetentionTime();
    long beforeMillis = time().state().getRetentionMillis();
    pass(Duration.ofMinutes(passedMinutes));
    stepClock(Duration.ofMinutes(stepMinutes));

    poll();

    assertEquals(
        advancedHours,
        Duration.ofMillis(time().state().getRetentionMillis() - beforeMillis).toHours());
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n2, false"})
  void theLeaderStartsTheRetentionOfKeysAtOnce(String leader, boolean starts) throws Exception {
    startRetentionTime();
    set(KEYS.formatted("signed.test."));
    log(0).elect(leader);

    poll();

    assertEquals(starts, keys().getFirst().getRetainedSinceMillis() != 0);
  }

  @Test
  void aSweepWithNothingToDoWritesNothing() throws Exception {
    deleteZones();
    age(1);
    int entries = log(0).entries.size() + log(2).entries.size();

    poll();

    assertEquals(entries, log(0).entries.size() + log(2).entries.size());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "50000, 2"})
  void expiredSettingsAreRemovedInBatchesOfLimitedSize(int keyBytes, int batches) throws Exception {
    startRetentionTime();
    for (var zone : List.of("a.test.", "b.test.", "c.test.", "d.test.")) {
      var setting = TextFormat.parse(KEYS.formatted(zone), Setting.class).toBuilder();
      setting
          .getSignedZoneBuilder()
          .addKeysBuilder()
          .setPublicKey(ByteString.copyFrom(new byte[keyBytes]));
      n1.set(setting.setRetainedSinceMillis(1).build());
    }
    age(1);
    int entries = log(0).entries.size();

    poll();

    assertEquals("", remains());
    assertEquals(batches, log(0).entries.size() - entries);
  }

  @Test
  void aFailedSweepIsReportedAndRetried() throws Exception {
    deleteZones();
    age(40);
    isGroupLookupFailing = true;
    var monitor = new TaskMonitor("retention");
    monitor.run(this::poll);
    assertTrue(monitor.isFailing());
    assertEquals("zone0 zone2 keys", remains());

    isGroupLookupFailing = false;
    poll();

    assertEquals("", remains());
  }

  @Test
  void aSweepRunsOnlyAfterAChangeOfTheTimeOrTheLeadership() throws Exception {
    deleteZones();
    set(KEYS.formatted("old.test.") + " retained_since_millis: 1");

    poll();
    assertEquals(2, keys().size());

    log(2).elect("n2");
    poll();
    assertEquals(1, keys().size());
  }

  @Test
  void datesFromAClockThatWasAheadAreCorrected() throws Exception {
    startRetentionTime();
    stepClock(Duration.ofDays(5));
    assertCommitted(edit(n1, createZone("future.test.", 2)));
    set(
        "key {kind: BACKUP_RECIPIENT name: 'alice'} backup_recipient {added_millis: %d}"
            .formatted(clock.millis()));
    stepClock(Duration.ofDays(-5));
    pass(RetentionTime.UPDATE_INTERVAL);
    confirmTime();

    poll();

    long limitMillis = clock.millis() + Duration.ofDays(1).toMillis();
    var recipient = n1.state.settings().get(Kind.BACKUP_RECIPIENT, "alice").orElseThrow();
    assertTrue(recipient.getBackupRecipient().getAddedMillis() < limitMillis);
    assertTrue(Lineages.end(group(2).state.lineage()).getTimeMillis() < limitMillis);
  }
}
