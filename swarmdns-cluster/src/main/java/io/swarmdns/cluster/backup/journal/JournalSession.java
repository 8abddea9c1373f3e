package io.swarmdns.cluster.backup.journal;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Tracks the journal segments that a leader saves after a group's newest backup during one term,
/// and the vaults that have these segments. Thread-safe.
final class JournalSession {
  private static final int DURABLE_COPIES = 2;

  private final long term;
  private final Context context;
  private final List<JournalSegment> segments = new ArrayList<>();
  private final Map<String, JournalReplicator> replicators = new HashMap<>();

  /// The last entry up to each log index at which a segment can start.
  private final NavigableMap<Long, HistoryPosition> positions = new TreeMap<>();

  private SavedGroup point;

  /// The log index after which the segments of this session start.
  private long baseIndex;

  private long savedIndex;
  private long savedMillis;
  private long bytesBefore;

  /// Whether this node's vault has the backup and the whole journal after the backup.
  private boolean isComplete;

  /// Whether the next entries to save have been purged from the log, or were never in it.
  private boolean hasGap;

  /// The dependencies of a journal session.
  ///
  /// @param node this node's name
  /// @param vault this node's vault
  /// @param vaults returns the vault of another holder by name, or empty while that vault is
  ///   unreachable
  /// @param regions returns the region of a holder
  /// @param failures counts the failed attempts to copy a segment
  /// @param onReplicated called whenever a segment has been copied to another vault
  record Context(
      String node,
      DirectoryVault vault,
      Function<String, Optional<? extends Vault>> vaults,
      UnaryOperator<String> regions,
      ExecutorService workers,
      LongAdder failures,
      Runnable onReplicated) {}

  /// Continues the journal where the previous leader stopped.
  ///
  /// @param journal the durable part of the journal after the backup, or empty if there is none
  JournalSession(long term, SavedGroup point, Optional<SavedJournal> journal, Context context) {
    this.term = term;
    this.point = point;
    this.context = context;
    restartAt(
        journal.map(SavedJournal::getIndex).orElse(point.getIndex()),
        journal.map(SavedJournal::getPosition).orElse(point.getPosition()),
        journal.map(SavedJournal::getNodesList).orElse(point.getNodesList()));
    bytesBefore = journal.map(SavedJournal::getBytes).orElse(0L);
    savedMillis = journal.map(SavedJournal::getTimeMillis).orElse(point.getTimeMillis());
  }

  /// @param complete the holders that have the backup and the whole journal up to `index`
  private void restartAt(long index, HistoryPosition position, Collection<String> complete) {
    positions.clear();
    positions.put(index, position);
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

  /// Returns the Raft term in which this node leads.
  long term() {
    return term;
  }

  /// Switches the session to the newest backup and to the current holders of that backup, if either
  /// has changed.
  synchronized void updateBackup(SavedGroup newest) {
    if (newest.equals(point)) {
      return;
    }
    boolean same = newest.getSequence() == point.getSequence();
    point = newest;
    if (!same && (hasGap || newest.getIndex() < baseIndex)) {
      restartAt(newest.getIndex(), newest.getPosition(), newest.getNodesList());
    } else {
      segments.removeIf(segment -> segment.last() <= newest.getIndex());
      positions
          .headMap(Objects.requireNonNullElse(positions.floorKey(newest.getIndex()), 0L))
          .clear();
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

  /// Returns the backup that the journal follows.
  synchronized SavedGroup point() {
    return point;
  }

  /// Records that the log does not continue the saved entries. The journal can only continue after
  /// a new backup.
  synchronized void markLogGap() {
    hasGap = true;
  }

  synchronized boolean hasLogGap() {
    return hasGap;
  }

  /// Returns the log index up to which all entries are in this node's vault.
  synchronized long savedIndex() {
    return savedIndex;
  }

  /// Returns the last saved entry up to a segment boundary, or the default instance if the entry is
  /// unlinked.
  synchronized HistoryPosition positionAt(long index) {
    var position = positions.floorEntry(index);
    return position == null || position.getValue().getSpan() == 0
        ? HistoryPosition.getDefaultInstance()
        : position.getValue();
  }

  /// Skips internal entries of the log.
  synchronized void skipTo(long index) {
    savedIndex = index;
  }

  /// Returns whether a working vault may lack older segments, so that it counts as a copy only
  /// after a new backup.
  synchronized boolean hasIncompleteCopy() {
    return !isComplete
        || replicators.values().stream()
            .anyMatch(copy -> !copy.isComplete() && !copy.progress().failing());
  }

  /// Adds a segment that was written to this node's vault, and queues the segment for the other
  /// vaults.
  synchronized void add(JournalSegment segment) {
    savedIndex = segment.last();
    positions.put(savedIndex, segment.name().position());
    if (savedIndex > point.getIndex()) {
      segments.add(segment);
      savedMillis = segment.lastMillis();
    }
    replicators.values().forEach(copy -> copy.add(List.of(segment)));
  }

  /// Returns the index range of the small segments that should be merged, or empty if there are too
  /// few.
  synchronized Optional<ObjectName.Span> compactableSpan() {
    long slowest =
        replicators.values().stream()
            .map(JournalReplicator::progress)
            .filter(copy -> !copy.failing())
            .mapToLong(JournalProgress::index)
            .min()
            .orElse(savedIndex);
    return JournalSegment.compactableSpan(segments)
        .or(() -> JournalSegment.backlogSpan(segments, slowest));
  }

  /// Replaces the trailing segments with their merged segment. The replaced segments remain in the
  /// vaults, because a restore may be reading them.
  synchronized void replaceCompacted(JournalSegment joined) {
    segments.removeIf(segment -> segment.span().after() >= joined.span().after());
    segments.add(joined);
    replicators.values().forEach(copy -> copy.replace(joined));
  }

  /// Stops copying segments to the other vaults.
  synchronized void stop() {
    replicators.values().forEach(JournalReplicator::stop);
  }

  /// Returns the stored size of all segments after the backup, in bytes.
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

  /// Returns the number of copies that make an edit durable: on two nodes and in two regions, or
  /// fewer if the backup itself is stored on fewer nodes or in fewer regions.
  private JournalProgress.Requirement requirement() {
    // The regions may have changed since the backup.
    long regions = point.getNodesList().stream().map(context.regions).distinct().count();
    return new JournalProgress.Requirement(
        Math.min(DURABLE_COPIES, point.getNodesCount()),
        Math.min(DURABLE_COPIES, Math.min(point.getRegions(), (int) regions)));
  }

  /// Returns the time of the first edit that is saved but not yet durable.
  synchronized Optional<Long> notDurableSinceMillis() {
    long durable = JournalProgress.durableIndex(progress(), requirement()).orElse(baseIndex);
    return segments.stream()
        .filter(segment -> segment.last() > durable)
        .findFirst()
        .map(JournalSegment::firstMillis);
  }

  /// Returns the durable part of the journal, or empty if no entry after the backup is durable.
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
    if (positionAt(index.getAsLong()).getSpan() != 0) {
      journal.setPosition(positionAt(index.getAsLong()));
    }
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
