package io.swarmdns.cluster.backup.drill;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.journal.CommittedEdits;
import io.swarmdns.cluster.backup.journal.GroupJournal;
import io.swarmdns.cluster.backup.vault.ListedVault;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// One restore of a [BackupDrill], from a listing of one vault or of a combined view. A failure of
/// either step becomes the result. Not thread-safe.
final class DrillAttempt implements AutoCloseable {
  private static final long POLL_MILLIS = 250;

  private final IntFunction<Optional<GroupContext>> groups;
  private final Duration lagMax;
  private final Map<Integer, DrillReference> references = new HashMap<>();
  private final io.swarmdns.proto.BackupDrill.Builder outcome =
      io.swarmdns.proto.BackupDrill.newBuilder();
  private final List<String> skipped = new ArrayList<>();
  private Optional<Vault> listing = Optional.empty();

  @FunctionalInterface
  interface Source {
    Vault open() throws IOException;
  }

  @FunctionalInterface
  private interface Condition {
    boolean isMet() throws IOException;
  }

  DrillAttempt(IntFunction<Optional<GroupContext>> groups, Duration lagMax) {
    this.groups = groups;
    this.lagMax = lagMax;
  }

  /// Fixes the backups that [#restore] will use.
  void list(Source source, Supplier<Settings> cluster) throws InterruptedException {
    try {
      if (cluster.get().backups().savedGroups().isEmpty()) {
        throw new IOException("no backups exist yet");
      }
      listing = Optional.of(listGroups(source.open(), cluster));
    } catch (IOException | RuntimeException e) {
      outcome.setFailure(ExceptionText.of(e));
    }
  }

  /// Restores the listed backups, and compares them with the live zones.
  io.swarmdns.proto.BackupDrill restore(DrillOrder order, BackupDrill.Restorer restorer)
      throws InterruptedException {
    if (listing.isEmpty()) {
      return outcome.build();
    }
    try {
      for (var restored : restorer.restore(listing.get(), order)) {
        int number = restored.getGroup();
        var reference = references.get(number);
        if (reference != null) {
          await(() ->
              groups.apply(number).stream()
                  .allMatch(live -> live.state().position().index() >= restored.getIndex()));
          if (!reference.matches(restored)) {
            outcome.addDiffering(number);
          }
        }
        outcome.setGroups(outcome.getGroups() + 1);
        outcome.setZones(outcome.getZones() + restored.getZones());
        outcome.setUntilMillis(Math.max(outcome.getUntilMillis(), restored.getUntilMillis()));
        outcome.addAllWarnings(restored.getWarningsList());
        skipped.addAll(restored.getSkippedList());
      }
    } catch (IOException | RuntimeException e) {
      outcome.setFailure(ExceptionText.of(e));
    }
    return outcome.build();
  }

  /// Describes the missing or damaged objects that the restore did not need.
  List<String> skipped() {
    return skipped;
  }

  /// Lists the backups of each group once its journal has the edits that this node has applied.
  /// Group 0 comes first, because its settings state how far the other groups were saved.
  private Vault listGroups(Vault vault, Supplier<Settings> cluster)
      throws IOException, InterruptedException {
    await(() -> !groupsIn(vault).isEmpty());
    var numbers = groupsIn(vault);
    if (numbers.isEmpty()) {
      throw new IOException("no backups of this cluster were found");
    }
    numbers.addAll(cluster.get().backups().savedGroups().keySet());
    var listed = new ListedVault(vault);
    for (int number : numbers) {
      var progress = cluster.get().backups();
      var backup = progress.savedGroup(number).orElse(SavedGroup.getDefaultInstance());
      var group = groups.apply(number);
      if (group.isPresent()) {
        references.put(number, DrillReference.of(group.get().state()));
        long index = group.get().state().position().index();
        await(() -> isSaved(vault, group.get(), backup, index));
      } else {
        long journalIndex = progress.savedJournal(number).map(SavedJournal::getIndex).orElse(0L);
        long index = Math.max(backup.getIndex(), journalIndex);
        await(() -> savedIndex(vault, number, backup, _ -> true) >= index);
      }
      listed.addGroup(number);
    }
    return listed;
  }

  private static SortedSet<Integer> groupsIn(Vault vault) throws IOException {
    var numbers = new TreeSet<Integer>();
    for (var point : vault.list(ObjectName.POINTS)) {
      if (!point.isOfFiles()) {
        numbers.add(Integer.parseInt(point.owner()));
      }
    }
    return numbers;
  }

  private static boolean isSaved(Vault vault, GroupContext group, SavedGroup backup, long index)
      throws IOException {
    var lineage = group.state().lineage();
    long saved = savedIndex(vault, group.number(), backup, end -> !Lineages.excludes(lineage, end));
    return saved >= index
        || group
            .log()
            .committedAfter(saved, GroupJournal.SEGMENT_BYTES_MAX)
            .filter(rest -> !CommittedEdits.of(rest.upTo(index)).needSaving())
            .isPresent();
  }

  /// Returns the highest log index that the vault has received, or 0 if it lacks any backup of the
  /// group.
  ///
  /// @param backup the newest backup according to the settings, which may not have arrived yet
  private static long savedIndex(
      Vault vault, int group, SavedGroup backup, Predicate<HistoryPosition> isLive)
      throws IOException {
    var points = vault.list(ObjectName.points(group));
    if (points.isEmpty()) {
      return 0;
    }
    boolean hasBackup = points.stream().anyMatch(point -> point.sequence() >= backup.getSequence());
    return vault.list(ObjectName.journal(group)).stream()
        .map(ObjectName::position)
        .filter(isLive)
        .mapToLong(HistoryPosition::getIndex)
        .reduce(hasBackup ? backup.getIndex() : 0, Math::max);
  }

  /// Waits for at most `lagMax`. After a timeout, the comparison reports the difference.
  private void await(Condition condition) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < lagMax.toNanos() && !condition.isMet()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  @Override
  public void close() {
    references.values().forEach(DrillReference::close);
  }
}
