package io.swarmdns.cluster.backup.vault;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.testkit.peer.MemoryBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    check =
        new VaultCheck(
            new ExternalVault(VaultPlace.parse(bucket.url(home)), CLUSTER, clock), clock);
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
          archive.finish(),
          signer);
    }
    for (var name : local.list("")) {
      check.vault().put(name, local.read(name, 1 << 20));
    }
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
