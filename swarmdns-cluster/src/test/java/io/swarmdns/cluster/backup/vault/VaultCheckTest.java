package io.swarmdns.cluster.backup.vault;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.BackupProgress;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.VaultState;
import io.swarmdns.testkit.peer.MemoryBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VaultCheckTest {
  private static final ByteString CLUSTER = ByteString.copyFrom(new byte[16]);
  private static final ObjectName POINT = ObjectName.ofPoint(0, 1);
  private final PointSigner signer = new PointSigner(CLUSTER, new byte[32]);
  private MemoryBucket bucket;
  private VaultCheck check;
  private long minutes;

  @BeforeEach
  void storeBackup(@TempDir Path home) throws IOException {
    bucket = new MemoryBucket();
    LongSupplier clock = () -> TimeUnit.MINUTES.toNanos(minutes);
    check = new VaultCheck(external(bucket.url(home), clock), clock);
    var local = new DirectoryVault(home.resolve("vault"));
    var random = new SecureRandom();
    var epoch =
        Epoch.begin(
            local,
            signer,
            List.of(BackupIdentity.create(signer.keys(), random).recipient()),
            List.of(),
            random);
    try (var archive = new ArchiveWriter(local, epoch, random)) {
      archive.begin("zone");
      archive.write(1);
      Points.add(
          local,
          epoch,
          new Points.State(0, 1, ByteString.EMPTY, 1, 1, 1, List.of(0)),
          Lineage.getDefaultInstance(),
          PointDates.NONE,
          archive.finish(),
          signer);
    }
    for (var name : local.list("")) {
      check.vault().put(name, local.read(name, 1 << 20));
    }
  }

  private static ExternalVault external(String location, LongSupplier clock) {
    var place = VaultPlace.parse(location);
    var atTopLevel =
        Setting.newBuilder()
            .setKey(BackupProgress.vaultStateKey(place.toString()))
            .setVaultState(VaultState.newBuilder().setHolder(place.toString()).setTopLevel(true));
    var settings = Settings.of(List.of(atTopLevel.build()));
    return new ExternalVault(place.toString(), place, CLUSTER, () -> settings, clock);
  }

  @AfterEach
  void stop() {
    bucket.close();
  }

  private Optional<Problem> hourlyCheck(PointSigner trusted) {
    minutes += 60;
    check.poll(new VaultCheck.Expected(Map.of(0, POINT), trusted.keys(), 0));
    minutes++;
    return check.warning();
  }

  private void assertIncomplete(PointSigner trusted, String cause) {
    var warning = hourlyCheck(trusted);
    assertRaised("vault-incomplete", warning);
    assertTrue(warning.toString().contains(cause), warning.toString());
  }

  @Test
  void theCheckStoresNothingAndDownloadsNoData() {
    var before = Set.copyOf(bucket.objects.keySet());
    assertEquals(Optional.empty(), hourlyCheck(signer));
    assertEquals(before, bucket.objects.keySet());
    assertTrue(bucket.downloads.stream().noneMatch(name -> name.startsWith("objects/")));
  }

  @Test
  void everyObjectMustExistAndBeLocked() {
    for (var object : Map.copyOf(bucket.objects).entrySet()) {
      var name = object.getKey();
      bucket.objects.remove(name);
      assertIncomplete(signer, name.equals(POINT.text()) ? "is missing" : "lacks " + name);
      bucket.objects.put(name, object.getValue());
      bucket.locks.remove(name);
      assertIncomplete(signer, "no Object Lock on " + name);
      bucket.locks.put(name, Instant.now().minusSeconds(600));
      assertIncomplete(signer, "no Object Lock on " + name);
      bucket.locks.put(name, Instant.now().plusSeconds(600));
      assertEquals(Optional.empty(), hourlyCheck(signer));
    }
  }

  @ParameterizedTest
  @CsvSource({"501, vault-incomplete", "404, vault-incomplete", "500, vault-unusable"})
  void aStoreThatReportsNoLockIsNotAssumedToLock(int status, String code) {
    bucket.locks.clear();
    bucket.retentionStatus = status;

    assertRaised(code, hourlyCheck(signer));
  }

  @Test
  void aLockThatTheCredentialsMayNotReadIsANotice() {
    bucket.locks.clear();
    bucket.retentionStatus = 403;

    assertRaised("lock-unverified", hourlyCheck(signer));
    assertFalse(check.isIncomplete());
  }

  private Optional<Problem> poll(ObjectName point, PointSigner trusted, int requests) {
    check.poll(new VaultCheck.Expected(Map.of(0, point), trusted.keys(), requests));
    minutes++;
    return check.warning();
  }

  @Test
  void anIntactBackupIsDownloadedOnceAnHour() {
    assertEquals(Optional.empty(), hourlyCheck(signer));
    bucket.downloads.clear();

    assertEquals(Optional.empty(), poll(POINT, signer, 1));
    assertEquals(List.of(), List.copyOf(bucket.downloads));

    bucket.objects.remove(POINT.text());
    assertIncomplete(signer, "is missing");
  }

  @Test
  void aNewBackupIsCheckedAtOnce() {
    assertEquals(Optional.empty(), hourlyCheck(signer));
    assertRaised("vault-incomplete", poll(ObjectName.ofPoint(0, 2), signer, 0));
  }

  @Test
  void aNewSignerIsCheckedAtOnce() {
    assertEquals(Optional.empty(), hourlyCheck(signer));
    assertRaised("vault-incomplete", poll(POINT, new PointSigner(CLUSTER, new byte[] {1}), 0));
  }

  @Test
  void aRepairEndsTheProblemAtOnce() {
    byte[] point = Objects.requireNonNull(bucket.objects.remove(POINT.text()));
    assertIncomplete(signer, "is missing");
    assertTrue(check.isIncomplete());

    bucket.objects.put(POINT.text(), point);

    assertEquals(Optional.empty(), poll(POINT, signer, 0));
    assertFalse(check.isIncomplete());
  }

  @Test
  void aFailedWriteStartsACheckAndTheBackupIsVerifiedAgainAfterTheOutage() {
    assertEquals(Optional.empty(), hourlyCheck(signer));
    bucket.mode = MemoryBucket.Mode.READ_ONLY;
    assertEquals(Optional.empty(), poll(POINT, signer, 0), "no check is due");
    assertTrue(check.isUsable());

    assertThrows(IOException.class, () -> check.vault().put(ObjectName.ofPoint(0, 2), new byte[1]));
    assertRaised("vault-unusable", poll(POINT, signer, 0));
    assertFalse(check.isUsable());

    bucket.mode = MemoryBucket.Mode.WORKING;
    bucket.objects.remove(POINT.text());
    assertRaised("vault-incomplete", poll(POINT, signer, 0));
  }

  @Test
  void repeatedWriteFailuresCountEvenIfTheProbeSucceeds() {
    bucket.mode = MemoryBucket.Mode.READ_ONLY;
    for (int i = 0; i < 2; i++) {
      assertThrows(
          IOException.class, () -> check.vault().put(ObjectName.ofPoint(0, 2), new byte[1]));
    }
    bucket.mode = MemoryBucket.Mode.WORKING;

    assertRaised("vault-unusable", poll(POINT, signer, 0));
    assertEquals(Optional.empty(), poll(POINT, signer, 0));
  }

  @Test
  void aDirectoryNeedsNoObjectLock(@TempDir Path directory) throws IOException {
    LongSupplier clock = () -> TimeUnit.MINUTES.toNanos(minutes);
    var vault = external(directory.toString(), clock);
    for (var object : bucket.objects.entrySet()) {
      vault.put(new ObjectName(object.getKey()), object.getValue());
    }
    assertEquals(Optional.of(Duration.ofDays(1)), check.lock());

    check = new VaultCheck(vault, clock);

    assertEquals(Optional.empty(), hourlyCheck(signer));
    assertEquals(Optional.empty(), check.lock());
  }

  @Test
  void aBackupOfAnotherSignerDoesNotCount() {
    assertIncomplete(new PointSigner(CLUSTER, new byte[] {1}), "no signature");
  }

  @Test
  void aRevokedWritePermissionIsFoundWithoutABackup() {
    bucket.mode = MemoryBucket.Mode.READ_ONLY;
    assertRaised("vault-unusable", hourlyCheck(signer));
  }

  @Test
  void losingTheLeaderDoesNotEndTheProblem() {
    bucket.objects.remove(POINT.text());
    assertIncomplete(signer, "is missing");

    check.poll(VaultCheck.Expected.NOTHING);

    assertRaised("vault-incomplete", check.warning());
  }
}
