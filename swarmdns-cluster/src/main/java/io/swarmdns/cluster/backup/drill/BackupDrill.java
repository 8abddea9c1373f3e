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
import io.swarmdns.proto.DrilledGroup;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Tests whether the backups can be restored. A separate process selects and replays them exactly
/// as a restore would. If this node holds a placement group, the restored zones are compared with
/// the live zones at the log index where the replay ended.
///
/// @param groups returns the groups that this node holds, by number
/// @param vault a combined view of all readable vaults
/// @param lagMax how long to wait for edits to reach the journal, or this node
public record BackupDrill(
    IntFunction<Optional<GroupContext>> groups, Vault vault, Duration lagMax) {

  private static final long POLL_MILLIS = 250;

  /// Restores placement groups, normally in a separate process.
  @FunctionalInterface
  public interface Restorer {
    /// @return the result for each group
    /// @throws IOException if the restore fails
    List<DrilledGroup> restore(Vault vault, DrillOrder order)
        throws IOException, InterruptedException;
  }

  /// Runs the drill.
  ///
  /// @param keys the keys that decrypt the backups
  /// @return the result to record, without the time and the node of the drill
  public io.swarmdns.proto.BackupDrill run(
      Supplier<Settings> cluster, SignerKeys signer, List<OpenedKey> keys, Restorer restorer)
      throws InterruptedException {
    var order = DrillOrder.newBuilder().setSigner(signer).addAllKeys(keys).build();
    var before = cluster.get();
    var outcome = attempt(before, order, restorer);
    // A zone that is created, moved or deleted appears to be missing until both journals have the
    // change.
    boolean mayBeTransient =
        !outcome.getFailure().isEmpty()
            && !before.placedZones().equals(cluster.get().placedZones());
    return mayBeTransient ? attempt(cluster.get(), order, restorer) : outcome;
  }

  private io.swarmdns.proto.BackupDrill attempt(
      Settings cluster, DrillOrder order, Restorer restorer) throws InterruptedException {
    var outcome = io.swarmdns.proto.BackupDrill.newBuilder();
    var references = new HashMap<Integer, DrillReference>();
    try {
      for (var restored : restorer.restore(list(cluster, references), order)) {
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
      }
    } catch (IOException | RuntimeException e) {
      outcome.setFailure(ExceptionText.of(e));
    } finally {
      references.values().forEach(DrillReference::close);
    }
    return outcome.build();
  }

  /// Lists the backups of each group once its journal has the edits that this node has applied.
  /// Group 0 comes first, because its settings state how far the other groups were saved.
  private Vault list(Settings cluster, Map<Integer, DrillReference> references)
      throws IOException, InterruptedException {
    if (cluster.backups().savedGroups().isEmpty()) {
      throw new IOException("no backups exist yet");
    }
    var numbers =
        vault.list(ObjectName.POINTS).stream()
            .filter(name -> !name.isOfFiles())
            .map(name -> Integer.parseInt(name.owner()))
            .distinct()
            .sorted()
            .toList();
    var listed = new ListedVault(vault);
    for (int number : numbers) {
      var group = groups.apply(number);
      if (group.isPresent()) {
        references.put(number, DrillReference.of(group.get().state()));
        long index = group.get().state().position().index();
        long backupIndex =
            cluster.backups().savedGroup(number).map(SavedGroup::getIndex).orElse(0L);
        await(() -> isSaved(group.get(), backupIndex, index));
      }
      listed.addGroup(number);
    }
    return listed;
  }

  private boolean isSaved(GroupContext group, long backupIndex, long index) throws IOException {
    var segments = vault.list(ObjectName.journal(group.number()));
    var lineage = group.state().lineage();
    long saved =
        segments.stream()
            .map(ObjectName::position)
            .filter(end -> !Lineages.excludes(lineage, end))
            .mapToLong(HistoryPosition::getIndex)
            .reduce(backupIndex, Math::max);
    return saved >= index
        || group
            .log()
            .committedAfter(saved, GroupJournal.SEGMENT_BYTES_MAX)
            .filter(rest -> !CommittedEdits.of(rest.upTo(index)).needSaving())
            .isPresent();
  }

  @FunctionalInterface
  private interface Condition {
    boolean isMet() throws IOException;
  }

  /// Waits for at most `lagMax`. After a timeout, the comparison reports the difference.
  private void await(Condition condition) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < lagMax.toNanos() && !condition.isMet()) {
      Thread.sleep(POLL_MILLIS);
    }
  }
}
