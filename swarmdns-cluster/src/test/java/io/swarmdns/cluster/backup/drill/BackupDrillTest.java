package io.swarmdns.cluster.backup.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.cluster.backup.vault.ListedBy;
import io.swarmdns.proto.DrillStep;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.VaultDrill;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Drills a node's intact vault and two external copies of it, of which `a` has a fault.
final class BackupDrillTest {
  private final JournalledGroup group = new JournalledGroup(0);
  private final List<OpenedKey> keys = new ArrayList<>();
  private final Path directory;
  private final DirectoryVault local;
  private final Epoch first;

  BackupDrillTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    local = new DirectoryVault(directory.resolve("local"));
    group.format = FeatureLevel.CURRENT;
    group.create("a.test.", 1);
    group.recordBackup(0, SavedGroup.newBuilder());
    first = backUp();
    group.edit(1, "a.test.");
    group.saveJournal(local, first, TestBackups.SIGNER, group.last() - 1, group.last());
  }

  @AfterEach
  void close() {
    group.close();
  }

  private Epoch backUp() throws IOException {
    var epoch =
        Epoch.begin(
            local,
            TestBackups.SIGNER,
            List.of(TestBackups.ALICE.recipient()),
            List.of(),
            new SecureRandom());
    keys.add(OpenedKey.newBuilder().setEpoch(epoch.id()).setKey(epoch.key()).build());
    group.savePoint(local, epoch, TestBackups.SIGNER);
    return epoch;
  }

  private DirectoryVault copy(String name) throws IOException {
    var copy = new DirectoryVault(directory.resolve(name));
    for (var object : local.list("")) {
      copy.put(object, local.read(object, 1 << 20));
    }
    return copy;
  }

  private void truncate(List<ObjectName> objects) throws IOException {
    assertFalse(objects.isEmpty());
    for (var object : objects) {
      var file = directory.resolve("a").resolve(object.text());
      Files.delete(file);
      Files.createFile(file);
    }
  }

  @SuppressWarnings("NullAway") // a drill that does not wait uses only the group's state
  private io.swarmdns.proto.BackupDrill drill(Vault a) throws Exception {
    var live =
        new GroupContext(0, null, group.state(), null, null, null, null, null, null, null, null);
    var external = new TestExternalVaults(Map.of("a", a, "b", copy("b")));
    return new BackupDrill(_ -> Optional.of(live), local, external, Duration.ZERO)
        .run(group.state()::settings, TestBackups.ALICE.signer(), keys, DrillRestore::run);
  }

  private static void assertOnlyAFails(io.swarmdns.proto.BackupDrill drill, String cause) {
    String failure = drill.getVaults(0).getFailure();
    assertTrue(!failure.isEmpty() && failure.contains(cause), failure);
    assertEquals("cannot restore from a alone: " + failure, drill.getFailure());
    assertEquals("", drill.getVaults(1).getFailure());
    assertEquals(1, drill.getVaults(1).getZones());
    assertEquals(1, drill.getZones());
  }

  @Test
  void intactVaultsPassOneByOne() throws Exception {
    var drill = drill(copy("a"));
    assertEquals("", drill.getFailure());
    assertEquals(List.of(), drill.getDifferingList());
    assertEquals(List.of(), drill.getWarningsList());
    assertEquals(
        List.of("a", "b"), drill.getVaultsList().stream().map(VaultDrill::getVault).toList());
  }

  @ParameterizedTest
  @CsvSource({"objects/, objects/", "keys/, epoch key", "points/, no backup", "journal/, missing"})
  void aDamagedVaultFailsAlthoughOtherCopiesExist(String prefix, String cause) throws Exception {
    var a = copy("a");
    truncate(a.list(prefix));
    assertOnlyAFails(drill(a), cause);
  }

  @Test
  void anEmptyVaultFails() throws Exception {
    assertOnlyAFails(drill(new DirectoryVault(directory.resolve("a"))), "no backups");
  }

  @Test
  void anUnreachableVaultFails() throws Exception {
    assertOnlyAFails(
        drill(
            new ListedBy(
                local,
                _ -> {
                  throw new IOException("connection refused");
                })),
        "connection refused");
  }

  @Test
  void aVaultWithoutTheLastChangeFails() throws Exception {
    var a = copy("a");
    group.edit(2, "a.test.");
    group.saveJournal(local, first, TestBackups.SIGNER, group.last() - 1, group.last());
    assertOnlyAFails(drill(a), "differs for placement groups [0]");
  }

  @Test
  void aVaultThatLacksTheNewestBackupIsAwaited() throws Exception {
    var lagging = copy("a");
    group.edit(2, "a.test.");
    backUp();
    group.recordBackup(
        0, SavedGroup.newBuilder().setSequence(group.sequence).setIndex(group.last()));
    var listings = new AtomicInteger();
    var a =
        new ListedBy(
            local,
            start -> {
              if (start.equals(ObjectName.points(0))) {
                listings.incrementAndGet();
              }
              return (listings.get() > 2 ? local : lagging).list(start);
            });
    var read = new ArrayList<Long>();
    new BackupDrill(
            _ -> Optional.empty(),
            local,
            new TestExternalVaults(Map.of("a", a)),
            Duration.ofMinutes(1))
        .run(
            group.state()::settings,
            TestBackups.ALICE.signer(),
            keys,
            (vault, order) -> {
              var restored = DrillRestore.run(vault, order);
              read.add(restored.getFirst().getIndex());
              return restored;
            });
    assertEquals(List.of(group.last() - 1, group.last() - 1), read);
  }

  @Test
  void aDamagedBackupIsReplacedByAnOlderOneAsInARestore() throws Exception {
    var older = local.list("objects/");
    var second = backUp();
    var a = copy("a");
    assertEquals(Set.of(second.id()), new DrillKeys(a, TestBackups.ALICE.signer()).needed());
    truncate(a.list("objects/").stream().filter(name -> !older.contains(name)).toList());
    assertEquals(
        Set.of(first.id(), second.id()), new DrillKeys(a, TestBackups.ALICE.signer()).needed());

    var drill = drill(a);
    assertEquals("", drill.getFailure());
    assertTrue(
        drill.getWarnings(0).startsWith("the restore from a alone skipped backup 2"),
        drill.toString());

    keys.removeFirst();
    assertOnlyAFails(drill(a), "");
  }

  @Test
  void theDrillProcessDistinguishesAMissingObjectFromAnUnreadableOne() throws Exception {
    var a = copy("a");
    var damaged = a.list("objects/").getFirst();
    truncate(List.of(damaged));
    var missing = ObjectName.ofKey(ByteString.copyFrom(new byte[16]));
    assertThrows(NoSuchFileException.class, () -> readThroughPipe(a, missing));
    assertEquals(
        IOException.class,
        assertThrows(IOException.class, () -> readThroughPipe(a, damaged)).getClass());
  }

  private static void readThroughPipe(Vault vault, ObjectName name) throws IOException {
    var reply = new ByteArrayOutputStream();
    DrillPipeVault.answer(vault, DrillStep.newBuilder().setRead(name.text()).build())
        .writeDelimitedTo(reply);
    var _ =
        new DrillPipeVault(
                new ByteArrayInputStream(reply.toByteArray()), new ByteArrayOutputStream())
            .read(name, 1 << 20);
  }
}
