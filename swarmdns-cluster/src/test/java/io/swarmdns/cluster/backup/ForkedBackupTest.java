package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.cluster.backup.restore.RestoreProbe;
import io.swarmdns.cluster.backup.restore.ZoneBackupReader;
import io.swarmdns.cluster.backup.vault.VaultService;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the selection of a branch, for linked backups and for those of earlier releases.
@Tag("slow")
class ForkedBackupTest {
  private static final long END = Long.MAX_VALUE;
  private static final int UNLINKED = 10;
  private static final SavedGroup.Fork NO_FORK = SavedGroup.Fork.getDefaultInstance();

  private final List<JournalledGroup> groups = new ArrayList<>();
  private final DirectoryVault vault;
  private final Epoch epoch;
  private long nowMillis = 1_000_000;

  ForkedBackupTest(@TempDir Path directory) throws IOException {
    vault = new DirectoryVault(directory);
    epoch =
        Epoch.begin(
            vault,
            TestBackups.SIGNER,
            List.of(TestBackups.ALICE.recipient()),
            List.of(),
            new SecureRandom());
  }

  @AfterEach
  void close() {
    groups.forEach(JournalledGroup::close);
  }

  /// Starts a group that has the zone `gNUMBER.` and a backup at index 2. Its settings list the
  /// groups 1 and 2.
  private JournalledGroup start(int number, int level) throws IOException {
    var group = new JournalledGroup(number);
    groups.add(group);
    group.format = level;
    group.create("g" + number + ".", 1);
    group.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SAVED_GROUP, "" + number))
            .setSavedGroup(SavedGroup.getDefaultInstance())
            .build(),
        placed(1, 1),
        placed(2, 1));
    backUp(group);
    return group;
  }

  private static Setting placed(int group, int founding) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.PLACED_GROUP, "" + group))
        .setPlacedGroup(PlacedGroup.newBuilder().addNodes("n1").setFounding(founding))
        .build();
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
    var detector =
        new ForkDetector(fenced.state()::lineage, fenced::startSpan, InstantSource.system());
    assertEquals(fork, detector.withoutDeletedRecovery(branches(0), fork));
    assertEquals(NO_FORK, detector.withoutDeletedRecovery(List.of(branches(0).getLast()), fork));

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
    var originals = List.of(start(0, FeatureLevel.CURRENT), start(1, FeatureLevel.CURRENT));
    for (var original : originals) {
      edit(original, 1);
    }
    for (var original : originals) {
      edit(revert(original), 2);
    }
    assertEquals(Map.of("g0.", 2, "g1.", 2), restore());
    assertRefused("placement group 1 is ambiguous", branches(0).getLast().id());
    assertEquals(
        Map.of("g0.", 1, "g1.", 1),
        restore(branches(0).getLast().id(), branches(1).getLast().id()));
  }

  @Test
  void aRevertedGroupIsNotCombinedWithChangesThatMayBeAbandoned() throws IOException {
    var root = start(0, FeatureLevel.CURRENT);
    var other = start(1, FeatureLevel.CURRENT);
    start(2, FeatureLevel.CURRENT); // unchanged since the fork
    edit(root, 1);
    later(other).remove("g1.");
    journal(other);
    edit(revert(root), 2);

    String current = branches(0).getFirst().id();
    assertRefused(
        "group 1 is ambiguous: it was not backed up after placement group 0 was reverted");
    assertRefused(
        "add --branch "
            + current
            + ". To restore the state before the fork, also add --until 1970-01-01T00:16:40Z");
    assertEquals(Map.of("g0.", 2, "g2.", -1), restore(current));
    assertEquals(
        Map.of("g0.", -1, "g1.", -1, "g2.", -1),
        RestoreProbe.restore(vault, epoch, 1_000_000, current));

    edit(revert(other), 3);
    assertEquals(Map.of("g0.", 2, "g1.", 3, "g2.", -1), restore());
  }

  @Test
  void aGroupThatWasCreatedInAnAbandonedBranchIsOmitted() throws Exception {
    var root = start(0, FeatureLevel.CURRENT);
    later(root).set(placed(3, 1));
    startUnlistedGroup();
    var both = Map.of("g0.", -1, "g3.", -1);
    assertEquals(both, restore(), "the journal of group 0 merely lags");
    journal(root);

    var reverted = revert(root);
    edit(reverted, 1);
    assertEquals(reverted.zones(), restore());
    assertTrue(RestoreProbe.drill(vault, epoch, reverted));
    String id = branches(3).getFirst().id();
    try (var backup = RestoreProbe.open(vault, epoch, END)) {
      String advice = "add --branch " + branches(0).getFirst().id() + " --branch " + id;
      assertTrue(backup.forks().getFirst().endsWith(advice), backup.forks()::toString);
    }
    assertEquals(both, restore(branches(0).getLast().id()));
    assertEquals(Map.of("g0.", 1, "g3.", -1), restore(branches(0).getFirst().id(), id));
  }

  private void startUnlistedGroup() throws IOException {
    var added = later(new JournalledGroup(3));
    groups.add(added);
    added.format = FeatureLevel.CURRENT;
    added.create("g3.", 1);
    backUp(added);
  }

  @Test
  void aNewGroupIsRestoredIfItsLeadersClockIsBehind() throws IOException {
    var original = start(0, FeatureLevel.CURRENT);
    edit(original, 1);
    var root = revert(original);
    edit(root, 2, 3, 4, 5, 6);
    nowMillis -= 30_000;
    startUnlistedGroup();
    assertEquals(Map.of("g0.", 6, "g3.", -1), restore());
    assertEquals(original.zones(), restore(branches(0).getLast().id()));
  }

  @Test
  void aGroupThatWasCreatedWhileTwoBranchesWereWrittenRequiresAChoice() throws Exception {
    var fenced = start(0, FeatureLevel.CURRENT);
    var recovered = revert(fenced);
    recovered.markRecovery();
    journal(recovered);
    startUnlistedGroup();
    edit(fenced, 1);

    assertRefused("group 3 is ambiguous: it may have been created in either branch");
    assertFalse(RestoreProbe.drill(vault, epoch, recovered));
    String current = branches(0).getFirst().id();
    var both = Map.of("g0.", -1, "g3.", -1);
    assertEquals(recovered.zones(), restore(current));
    assertEquals(both, restore(current, branches(3).getFirst().id()));

    later(recovered).set(placed(3, 1));
    journal(recovered);
    assertEquals(both, restore());
  }

  @Test
  void aGroupThatStaysUnlistedIsOmittedWithoutASecondBranch() throws IOException {
    var root = start(0, FeatureLevel.CURRENT);
    startUnlistedGroup();
    edit(root, 1);
    assertEquals(Map.of("g0.", 1, "g3.", -1), restore());
    try (var backup = RestoreProbe.open(vault, epoch, END)) {
      assertTrue(backup.forks().getFirst().contains("group 3 is restored, although"));
    }

    nowMillis += VaultService.CLOCK_SKEW_MAX.toMillis();
    backUp(root);
    assertEquals(root.zones(), restore());
  }

  @Test
  void aLaterBackupConfirmsAGroupThatWasNotReverted() throws Exception {
    var root = start(0, FeatureLevel.CURRENT);
    var other = start(1, FeatureLevel.CURRENT);
    edit(root, 1);
    edit(other, 1);
    var reverted = revert(other);
    edit(reverted, 2);
    assertRefused("group 0 is ambiguous");
    assertFalse(RestoreProbe.drill(vault, epoch, root));

    backUp(root);
    edit(reverted, 3);
    assertEquals(Map.of("g0.", 1, "g1.", 3), restore());
    assertTrue(RestoreProbe.drill(vault, epoch, root));
  }

  @Test
  void aVaultWithOnlyTheOldLogOfARecoveredGroupIsIncomplete() throws IOException {
    var root = start(0, FeatureLevel.CURRENT);
    var lost = start(1, FeatureLevel.CURRENT);
    root.recordBackup(1, SavedGroup.newBuilder().setFounding(1).setPosition(lost.positionAt(2)));
    journal(root);
    assertEquals(2, restore().size());

    root.set(placed(1, 2));
    journal(root);
    assertRefused("group 1: any data changed after");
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
