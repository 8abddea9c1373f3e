package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the selection of a branch, for linked backups and for those of earlier releases.
class ForkedBackupTest {
  private static final long END = Long.MAX_VALUE;
  private static final int UNLINKED = FeatureLevel.ONE_HISTORY - 1;
  private static final SavedGroup.Fork NO_FORK = SavedGroup.Fork.getDefaultInstance();

  private final List<JournalledGroup> groups = new ArrayList<>();
  private final DirectoryVault vault;
  private final Epoch epoch;
  private long nowMillis = 1_000_000;

  ForkedBackupTest(@TempDir Path directory) throws IOException {
    vault = new DirectoryVault(directory);
    epoch =
        Epoch.begin(
            vault, TestBackups.SIGNER, List.of(TestBackups.ALICE.recipient()), new SecureRandom());
  }

  @AfterEach
  void close() {
    groups.forEach(JournalledGroup::close);
  }

  /// Starts a group that has the zone `gNUMBER.` and a backup at index 2.
  private JournalledGroup start(int number, int level) throws IOException {
    var group = new JournalledGroup(number);
    groups.add(group);
    group.format = level;
    group.create("g" + number + ".", 1);
    group.recordBackup(number, SavedGroup.newBuilder());
    backUp(group);
    return group;
  }

  private JournalledGroup revert(JournalledGroup original) {
    var group = original.revertedTo(2);
    groups.add(group);
    group.elect(groups.size());
    return later(group);
  }

  private JournalledGroup later(JournalledGroup group) {
    nowMillis += 10_000;
    group.nowMillis = nowMillis;
    return group;
  }

  private void backUp(JournalledGroup group) throws IOException {
    later(group).sequence = nowMillis / 1000;
    group.savePoint(vault, epoch, TestBackups.SIGNER);
  }

  private void journal(JournalledGroup group) throws IOException {
    group.saveJournal(vault, epoch, TestBackups.SIGNER, group.last() - 1, group.last());
  }

  private void edit(JournalledGroup group, int... addresses) throws IOException {
    for (int address : addresses) {
      later(group).edit(address, group.zones().keySet().toArray(String[]::new));
      journal(group);
    }
  }

  private Map<String, Integer> restore(String... branches) throws IOException {
    return RestoreProbe.restore(vault, epoch, END, branches);
  }

  private void assertRefused(String cause, String... branches) {
    String message = assertThrows(IOException.class, () -> restore(branches)).toString();
    assertTrue(message.contains(cause), message);
  }

  private List<Branch> branches(int group) throws IOException {
    return GroupHistory.branches(vault, group, TestBackups.ALICE.signer());
  }

  private SavedGroup.Fork detect(JournalledGroup group, SavedGroup.Fork known) throws Exception {
    return new ForkDetector(
            group.state()::lineage, group::startSpan, () -> Instant.ofEpochMilli(nowMillis))
        .check(branches(0), known);
  }

  @Test
  void anAbandonedDeletionIsReportedAndNotReplayed() throws Exception {
    var original = start(0, FeatureLevel.CURRENT);
    later(original).remove("g0.");
    journal(original);
    assertEquals(NO_FORK, detect(original, NO_FORK));
    var reverted = revert(original);
    assertFalse(RestoreProbe.drill(vault, epoch, reverted));

    var fork = detect(reverted, NO_FORK);
    backUp(reverted);

    assertEquals(original.nowMillis, fork.getWrittenMillis());
    assertEquals(fork, detect(reverted, fork));
    assertEquals(reverted.zones(), restore());
    assertTrue(RestoreProbe.drill(vault, epoch, reverted));
    String abandoned = branches(0).getLast().id();
    assertEquals(Map.of(), restore(abandoned));
    var warnings = new ArrayList<String>();
    assertTrue(
        new ZoneBackupReader(vault, TestBackups.ALICE.signer(), List.of(), warnings::add)
            .read(ZoneId.parse("g0."), END, Map.of(epoch.id(), epoch.key()), (_, _, _) -> {}));
    assertTrue(warnings.getFirst().endsWith("--branch " + abandoned), warnings::toString);
  }

  @Test
  void aDeposedLeaderDoesNotReportARevert() throws Exception {
    var current = start(0, FeatureLevel.CURRENT);
    edit(current, 1);
    var detector =
        new ForkDetector(
            revert(current).state()::lineage,
            () -> {
              throw new IOException("no majority");
            },
            InstantSource.system());
    var branches = branches(0);
    assertThrows(IOException.class, () -> detector.check(branches, NO_FORK));
  }

  @Test
  void aRecoverySupersedesTheFencedBranchWhateverTheTimes() throws Exception {
    var fenced = start(0, FeatureLevel.CURRENT);
    var recovered = revert(fenced);
    recovered.markRecovery();
    journal(recovered);
    edit(recovered, 1);
    edit(fenced, 2, 3, 4);
    backUp(fenced);

    assertEquals(recovered.zones(), restore());
    assertEquals(NO_FORK, detect(recovered, NO_FORK));
    assertFalse(RestoreProbe.drill(vault, epoch, fenced));
    var fork = detect(fenced, NO_FORK);
    assertTrue(fork.getSupersedes());

    later(fenced).markRecovery();
    backUp(fenced);
    assertEquals(fenced.zones(), restore());
    assertEquals(NO_FORK, detect(fenced, fork));
  }

  @Test
  void concurrentBranchesRequireAChoiceUntilOneHasPrevailed() throws Exception {
    var original = start(0, FeatureLevel.CURRENT);
    var clone = revert(original);
    edit(original, 1);
    edit(clone, 2);
    String cloneId = branches(0).getFirst().id();
    edit(clone, 3);
    edit(original, 4);

    assertRefused("written concurrently");
    assertRefused("cannot select branch 0-1234", "0-1234");
    assertFalse(RestoreProbe.drill(vault, epoch, original));
    assertEquals(clone.zones(), restore(cloneId));

    nowMillis += Duration.ofDays(1).toMillis();
    backUp(original);
    assertEquals(original.zones(), restore());
  }

  @Test
  void aChoiceMustCoverEveryForkedGroup() throws IOException {
    for (int number = 0; number <= 1; number++) {
      var original = start(number, FeatureLevel.CURRENT);
      edit(original, 1);
      edit(revert(original), 2);
    }
    assertEquals(Map.of("g0.", 2, "g1.", 2), restore());
    assertRefused("placement group 1 is ambiguous", branches(0).getLast().id());
    assertEquals(
        Map.of("g0.", 1, "g1.", 1),
        restore(branches(0).getLast().id(), branches(1).getLast().id()));
  }

  @Test
  void aVaultWithOnlyTheAbandonedBranchOfAGroupIsIncomplete() throws IOException {
    var root = start(0, FeatureLevel.CURRENT);
    var original = start(1, FeatureLevel.CURRENT);
    edit(original, 1, 2, 3);
    var reverted = revert(original);
    reverted.startSpan();
    later(root)
        .recordBackup(1, SavedGroup.newBuilder().setIndex(3).setPosition(reverted.positionAt(3)));
    journal(root);
    assertRefused("group 1: any data changed after");
  }

  @Test
  void aDamagedSegmentDoesNotReviveTheAbandonedBranch() throws IOException {
    var original = start(0, FeatureLevel.CURRENT);
    edit(original, 1, 2);
    edit(revert(original), 3);
    Files.write(
        vault.directory().resolve(branches(0).getFirst().segments().getFirst().text()),
        new byte[0]);
    assertRefused("missing");
  }

  @Test
  void anUnlinkedForkIsAmbiguousUntilALinkedBackupExists() throws Exception {
    var original = start(0, UNLINKED);
    original.elect(7);
    later(original).remove("g0.");
    journal(original);
    var reverted = revert(original);
    backUp(reverted);
    assertRefused("--branch 0-later");
    assertEquals(reverted.zones(), restore("0-later"));
    assertEquals(original.zones(), restore("0-all"));

    later(reverted).format = FeatureLevel.CURRENT;
    var _ = detect(reverted, NO_FORK);
    backUp(reverted);
    assertEquals(reverted.zones(), restore());
  }

  @Test
  void anUnlinkedForkIsFoundBelowTheNewestRestorePoint() throws IOException {
    var original = start(0, UNLINKED);
    edit(original, 1, 2, 3, 4);
    backUp(original);
    var reverted = revert(original);
    edit(reverted, 5, 6);
    assertRefused("ambiguous");
    assertEquals(reverted.zones(), restore("0-later"));
  }

  @Test
  void anUnlinkedForkWithoutAnOverlapIsFoundByTheDigests() throws IOException {
    var original = start(0, UNLINKED);
    edit(original, 1);
    var reverted = revert(original);
    reverted.edit(2, "g0."); // not saved
    edit(reverted, 3);
    assertRefused("does not match its zone");
  }

  @Test
  void aJournalContinuesAcrossAnUpgradeAndAClockThatStepsBack() throws IOException {
    var group = start(0, UNLINKED);
    edit(group, 1);
    group.format = FeatureLevel.CURRENT;
    edit(group, 2);
    nowMillis -= 100_000;
    edit(group, 3);
    assertEquals(1, branches(0).size());
    assertEquals(group.zones(), restore());
  }
}
