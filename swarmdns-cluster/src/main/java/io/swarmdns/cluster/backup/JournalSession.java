package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// What a leader saves of a group's log behind the newest backup, and where it is. Thread-safe.
final class JournalSession {
  private static final int DURABLE_COPIES = 2;

  private final long term;
  private final Context context;
  private final List<JournalSegment> segments = new ArrayList<>();
  private final Map<String, JournalReplicator> replicators = new HashMap<>();
  private SavedGroup point;

  /// The index that the segments go on from.
  private long baseIndex;

  private long savedIndex;
  private long savedMillis;
  private long bytesBefore;

  /// Whether this node has the backup and all behind it.
  private boolean isComplete;

  /// Whether the log's next entries are there no more.
  private boolean hasGap;

  /// What it is made with.
  ///
  /// @param node this one's name
  /// @param vault this node's own
  /// @param vaults of other holders of backups, by name; empty as long as one cannot be reached
  /// @param regions of all holders
  /// @param failures counts what could not be given at once
  /// @param onReplicated told whenever another vault has more
  record Context(
      String node,
      DirectoryVault vault,
      Function<String, Optional<? extends Vault>> vaults,
      UnaryOperator<String> regions,
      ExecutorService workers,
      LongAdder failures,
      Runnable onReplicated) {}

  /// Goes on where another leader has left off.
  ///
  /// @param journal what is durable behind the backup; empty: nothing
  JournalSession(long term, SavedGroup point, Optional<SavedJournal> journal, Context context) {
    this.term = term;
    this.point = point;
    this.context = context;
    restartAt(
        journal.map(SavedJournal::getIndex).orElse(point.getIndex()),
        journal.map(SavedJournal::getNodesList).orElse(point.getNodesList()));
    bytesBefore = journal.map(SavedJournal::getBytes).orElse(0L);
    savedMillis = journal.map(SavedJournal::getTimeMillis).orElse(point.getTimeMillis());
  }

  /// @param complete the holders of the backup that have everything behind it, up to the index
  private void restartAt(long index, Collection<String> complete) {
    baseIndex = index;
    savedIndex = index;
    hasGap = false;
    segments.clear();
    replicators.values().forEach(JournalReplicator::stop);
    replicators.clear();
    copyTo(point.getNodesList(), complete);
  }

  private void copyTo(Collection<String> holders, Collection<String> complete) {
    isComplete = complete.contains(context.node);
    for (String holder : holders) {
      if (!holder.equals(context.node) && !replicators.containsKey(holder)) {
        long reached = Math.max(baseIndex, point.getIndex());
        var copy = new JournalReplicator(holder, context, complete.contains(holder), reached);
        replicators.put(holder, copy);
        copy.add(segments);
      }
    }
  }

  /// Of this node's leadership.
  long term() {
    return term;
  }

  /// Goes on behind another backup, if there is a newer one, and on other nodes, if these have it.
  synchronized void updateBackup(SavedGroup newest) {
    if (newest.equals(point)) {
      return;
    }
    boolean same = newest.getSequence() == point.getSequence();
    point = newest;
    if (!same && (hasGap || newest.getIndex() < baseIndex)) {
      restartAt(newest.getIndex(), newest.getNodesList());
    } else {
      segments.removeIf(segment -> segment.last() <= newest.getIndex());
      var holders = newest.getNodesList();
      replicators
          .values()
          .removeIf(copy ->
              stopUnless(holders.contains(copy.name()) && (same || copy.isComplete()), copy));
      copyTo(holders, holders);
    }
    bytesBefore = same ? bytesBefore : 0;
  }

  private static boolean stopUnless(boolean stays, JournalReplicator copy) {
    if (!stays) {
      copy.stop();
    }
    return !stays;
  }

  /// The backup that it is behind.
  synchronized SavedGroup point() {
    return point;
  }

  /// The log was deleted before it was saved: only another backup leads on.
  synchronized void markLogGap() {
    hasGap = true;
  }

  synchronized boolean hasLogGap() {
    return hasGap;
  }

  /// Up to which index everything is in this node's vault.
  synchronized long savedIndex() {
    return savedIndex;
  }

  /// A segment is in this node's vault, and goes to the others.
  synchronized void add(JournalSegment segment) {
    savedIndex = segment.last();
    if (savedIndex > point.getIndex()) {
      segments.add(segment);
      savedMillis = segment.lastMillis();
    }
    replicators.values().forEach(copy -> copy.add(List.of(segment)));
  }

  /// What lies in very many segments; empty when it does not.
  synchronized Optional<ObjectName.Span> compactableSpan() {
    return JournalSegment.compactableSpan(segments);
  }

  /// A segment takes the place of the last ones. They stay in the vaults: others may be reading.
  synchronized void replaceCompacted(JournalSegment joined) {
    segments.removeIf(segment -> segment.span().after() >= joined.span().after());
    segments.add(joined);
    replicators.values().forEach(copy -> copy.add(List.of(joined)));
  }

  /// Saves no more.
  synchronized void stop() {
    replicators.values().forEach(JournalReplicator::stop);
  }

  /// Of all segments behind the backup, as they are stored.
  synchronized long bytes() {
    return bytesBefore + segments.stream().mapToLong(JournalSegment::bytes).sum();
  }

  private List<JournalProgress> progress() {
    var reaches = new ArrayList<JournalProgress>();
    replicators.values().stream()
        .filter(JournalReplicator::isComplete)
        .forEach(copy -> reaches.add(copy.progress()));
    if (isComplete) {
      String region = context.regions.apply(context.node);
      reaches.add(new JournalProgress(context.node, region, savedIndex, false));
    }
    return reaches;
  }

  /// As many as the backup itself has, and two at most.
  private JournalProgress.Requirement requirement() {
    return new JournalProgress.Requirement(
        Math.min(DURABLE_COPIES, point.getNodesCount()),
        Math.min(DURABLE_COPIES, point.getRegions()));
  }

  /// When the first edit was made that is saved, but not durable.
  synchronized Optional<Long> notDurableSinceMillis() {
    long durable = JournalProgress.durableIndex(progress(), requirement()).orElse(baseIndex);
    return segments.stream()
        .filter(segment -> segment.last() > durable)
        .findFirst()
        .map(JournalSegment::firstMillis);
  }

  /// What can be said to be durable; empty when nothing is behind the backup.
  synchronized Optional<SavedJournal> durable() {
    var reaches = progress();
    var index = JournalProgress.settledIndex(reaches, requirement());
    if (index.isEmpty() || index.getAsLong() <= point.getIndex()) {
      return Optional.empty();
    }
    var having = JournalProgress.atLeast(index.getAsLong(), reaches);
    var journal =
        SavedJournal.newBuilder()
            .setSequence(point.getSequence())
            .setIndex(index.getAsLong())
            .setTimeMillis(timeMillis(index.getAsLong()))
            .setRegions(JournalProgress.regionsOf(having))
            .setBytes(bytes());
    having.forEach(reach -> journal.addNodes(reach.node()));
    return Optional.of(journal.build());
  }

  private long timeMillis(long index) {
    return segments.stream()
        .filter(segment -> segment.last() >= index)
        .findFirst()
        .map(JournalSegment::lastMillis)
        .orElse(savedMillis);
  }
}
