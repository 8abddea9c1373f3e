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
final class JournalCourse {
  private static final int DURABLE_COPIES = 2;

  private final long term;
  private final Surroundings around;
  private final List<SavedSegment> segments = new ArrayList<>();
  private final Map<String, JournalCopy> copies = new HashMap<>();
  private SavedGroup point;

  /// The index that the segments go on from.
  private long after;

  private long saved;
  private long savedMillis;
  private long bytesBefore;

  /// Whether this node has the backup and all behind it.
  private boolean isWhole;

  /// Whether the log's next entries are there no more.
  private boolean interrupted;

  /// What it is made with.
  ///
  /// @param node this one's name
  /// @param vault this node's own
  /// @param vaults of other holders of backups, by name; empty as long as one cannot be reached
  /// @param regions of all holders
  /// @param failures counts what could not be given at once
  /// @param arrived told whenever another vault has more
  record Surroundings(
      String node,
      DirectoryVault vault,
      Function<String, Optional<? extends Vault>> vaults,
      UnaryOperator<String> regions,
      ExecutorService workers,
      LongAdder failures,
      Runnable arrived) {}

  /// Goes on where another leader has left off.
  ///
  /// @param journal what is durable behind the backup; empty: nothing
  JournalCourse(long term, SavedGroup point, Optional<SavedJournal> journal, Surroundings around) {
    this.term = term;
    this.point = point;
    this.around = around;
    begin(
        journal.map(SavedJournal::getIndex).orElse(point.getIndex()),
        journal.map(SavedJournal::getNodesList).orElse(point.getNodesList()));
    bytesBefore = journal.map(SavedJournal::getBytes).orElse(0L);
    savedMillis = journal.map(SavedJournal::getTimeMillis).orElse(point.getTimeMillis());
  }

  /// @param whole the holders of the backup that have everything behind it, up to the index
  private void begin(long index, Collection<String> whole) {
    after = index;
    saved = index;
    interrupted = false;
    segments.clear();
    copies.values().forEach(JournalCopy::end);
    copies.clear();
    copyTo(point.getNodesList(), whole);
  }

  private void copyTo(Collection<String> holders, Collection<String> whole) {
    isWhole = whole.contains(around.node);
    for (String holder : holders) {
      if (!holder.equals(around.node) && !copies.containsKey(holder)) {
        long reached = Math.max(after, point.getIndex());
        var copy = new JournalCopy(holder, around, whole.contains(holder), reached);
        copies.put(holder, copy);
        copy.add(segments);
      }
    }
  }

  /// Of this node's leadership.
  long term() {
    return term;
  }

  /// Goes on behind another backup, if there is a newer one, and on other nodes, if these have it.
  synchronized void follow(SavedGroup newest) {
    if (newest.equals(point)) {
      return;
    }
    boolean same = newest.getSequence() == point.getSequence();
    point = newest;
    if (!same && (interrupted || newest.getIndex() < after)) {
      begin(newest.getIndex(), newest.getNodesList());
    } else {
      segments.removeIf(segment -> segment.last() <= newest.getIndex());
      var holders = newest.getNodesList();
      copies
          .values()
          .removeIf(
              copy -> endUnless(holders.contains(copy.name()) && (same || copy.isWhole()), copy));
      copyTo(holders, holders);
    }
    bytesBefore = same ? bytesBefore : 0;
  }

  private static boolean endUnless(boolean stays, JournalCopy copy) {
    if (!stays) {
      copy.end();
    }
    return !stays;
  }

  /// The backup that it is behind.
  synchronized SavedGroup point() {
    return point;
  }

  /// The log was deleted before it was saved: only another backup leads on.
  synchronized void interrupt() {
    interrupted = true;
  }

  synchronized boolean isInterrupted() {
    return interrupted;
  }

  /// Up to which index everything is in this node's vault.
  synchronized long saved() {
    return saved;
  }

  /// A segment is in this node's vault, and goes to the others.
  synchronized void add(SavedSegment segment) {
    saved = segment.last();
    if (saved > point.getIndex()) {
      segments.add(segment);
      savedMillis = segment.lastMillis();
    }
    copies.values().forEach(copy -> copy.add(List.of(segment)));
  }

  /// What lies in very many segments; empty when it does not.
  synchronized Optional<ObjectName.Span> crowd() {
    return SavedSegment.crowd(segments);
  }

  /// A segment takes the place of the last ones. They stay in the vaults: others may be reading.
  synchronized void join(SavedSegment joined) {
    segments.removeIf(segment -> segment.span().after() >= joined.span().after());
    segments.add(joined);
    copies.values().forEach(copy -> copy.add(List.of(joined)));
  }

  /// Saves no more.
  synchronized void end() {
    copies.values().forEach(JournalCopy::end);
  }

  /// Of all segments behind the backup, as they are stored.
  synchronized long bytes() {
    return bytesBefore + segments.stream().mapToLong(SavedSegment::bytes).sum();
  }

  private List<JournalReach> reaches() {
    var reaches = new ArrayList<JournalReach>();
    copies.values().stream()
        .filter(JournalCopy::isWhole)
        .forEach(copy -> reaches.add(copy.reach()));
    if (isWhole) {
      String region = around.regions.apply(around.node);
      reaches.add(new JournalReach(around.node, region, saved, false));
    }
    return reaches;
  }

  /// As many as the backup itself has, and two at most.
  private JournalReach.Wanted wanted() {
    return new JournalReach.Wanted(
        Math.min(DURABLE_COPIES, point.getNodesCount()),
        Math.min(DURABLE_COPIES, point.getRegions()));
  }

  /// When the first edit was made that is saved, but not durable.
  synchronized Optional<Long> lackingSinceMillis() {
    long durable = JournalReach.durable(reaches(), wanted()).orElse(after);
    return segments.stream()
        .filter(segment -> segment.last() > durable)
        .findFirst()
        .map(SavedSegment::firstMillis);
  }

  /// What can be said to be durable; empty when nothing is behind the backup.
  synchronized Optional<SavedJournal> durable() {
    var reaches = reaches();
    var index = JournalReach.settled(reaches, wanted());
    if (index.isEmpty() || index.getAsLong() <= point.getIndex()) {
      return Optional.empty();
    }
    var having = JournalReach.having(index.getAsLong(), reaches);
    var journal =
        SavedJournal.newBuilder()
            .setSequence(point.getSequence())
            .setIndex(index.getAsLong())
            .setTimeMillis(timeMillis(index.getAsLong()))
            .setRegions(JournalReach.regionsOf(having))
            .setBytes(bytes());
    having.forEach(reach -> journal.addNodes(reach.node()));
    return Optional.of(journal.build());
  }

  private long timeMillis(long index) {
    return segments.stream()
        .filter(segment -> segment.last() >= index)
        .findFirst()
        .map(SavedSegment::lastMillis)
        .orElse(savedMillis);
  }
}
