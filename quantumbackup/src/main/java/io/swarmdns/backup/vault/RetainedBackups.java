package io.swarmdns.backup.vault;

import io.swarmdns.system.Internal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Determines the restore points and journal segments that a retention policy keeps. The policy
/// applies to each [Branch] separately, so that one history cannot displace another. A segment is
/// kept if it lies between a kept restore point and the next one of its branch.
@Internal
public final class RetainedBackups {
  private static final int OBJECT_BYTES_MAX = 1 << 30;

  private final Map<ObjectName, Contents.Point> metadata = new HashMap<>();
  private final Map<ObjectName, PointDates> dates = new HashMap<>();
  private final Set<ObjectName> points = new TreeSet<>();

  /// Whether each segment is kept.
  private final Map<ObjectName, Boolean> segments = new HashMap<>();

  /// For each owner's preferred branch, whether the restore point at each log index is kept.
  private final Map<String, NavigableMap<Long, Boolean>> preferred = new HashMap<>();

  private final Keeping keeping;
  private final BackupAges ages;
  private final long lockedSinceSeconds;

  /// Reads the metadata of the given restore points, and lists their journals.
  ///
  /// @param lockedSinceSeconds objects stored after this time could still be under S3 Object Lock
  /// @throws IOException if a restore point cannot be read
  public RetainedBackups(
      Vault vault,
      List<ObjectName> candidates,
      Contents contents,
      Keeping keeping,
      BackupAges ages,
      long lockedSinceSeconds)
      throws IOException {
    this.keeping = keeping;
    this.ages = ages;
    this.lockedSinceSeconds = lockedSinceSeconds;
    for (var owner :
        candidates.stream().collect(Collectors.groupingBy(ObjectName::owner)).entrySet()) {
      var finder =
          new BranchFinder(
              vault.list(ObjectName.JOURNALS + owner.getKey() + "/"),
              name -> Optional.of(contents.lineage(name, vault.read(name, OBJECT_BYTES_MAX))));
      for (var name : owner.getValue()) {
        byte[] bytes = vault.read(name, OBJECT_BYTES_MAX);
        var point = contents.point(bytes);
        metadata.put(name, point);
        dates.put(name, contents.dates(bytes));
        finder.addPoint(name, point.index(), contents.lineage(name, bytes), dates(name));
      }
      var branches = finder.find();
      preferred.put(owner.getKey(), retain(branches.getFirst()));
      for (var branch : branches.subList(1, branches.size())) {
        if (isExpired(branch)) {
          branch.members().forEach(member -> segments.putIfAbsent(member.name(), false));
        } else {
          var _ = retain(branch);
        }
      }
    }
  }

  private boolean isExpired(Branch branch) {
    long seconds = endSeconds(branch);
    return seconds <= lockedSinceSeconds
        && ages.nowSeconds() - seconds >= keeping.longest().toSeconds();
  }

  /// Journal segments have only calendar times, so their age is derived from the age of the last
  /// restore point.
  private long endSeconds(Branch branch) {
    return branch.members().stream()
        .filter(member -> member.name().isPoint())
        .findFirst()
        .map(point ->
            createdSeconds(point.name())
                + Math.max(0, branch.endMillis() - point.dateMillis()) / 1000)
        .orElse(branch.endMillis() / 1000);
  }

  private PointDates dates(ObjectName point) {
    return Objects.requireNonNull(dates.get(point));
  }

  private long createdSeconds(ObjectName point) {
    return ages.createdSeconds(point, dates(point));
  }

  private String period(ObjectName point) {
    return keeping.period(
        point.sequence(),
        dates(point).calendarMillis(point) / 1000,
        ages.nowSeconds() - createdSeconds(point));
  }

  private NavigableMap<Long, Boolean> retain(Branch branch) {
    var all = branch.points();
    var kept = Retention.kept(all, this::period);
    var byIndex = new TreeMap<Long, Boolean>();
    for (int i = 0; i < all.size(); i++) {
      // The journal of a restore point is written, and locked, until the next point is created.
      if (i == 0 || createdSeconds(all.get(i - 1)) > lockedSinceSeconds) {
        kept.add(all.get(i));
      }
      // Only an unlinked point of an abandoned history can have a higher index than the newest.
      long index = Math.min(metadata(all.get(i)).index(), metadata(all.getFirst()).index());
      byIndex.merge(index, kept.contains(all.get(i)), Boolean::logicalOr);
    }
    points.addAll(kept);
    var covered =
        CoveredJournals.among(
            branch.segments().stream()
                .filter(name -> !branch.unreadable().contains(name))
                .toList());
    for (var name : branch.segments()) {
      segments.merge(
          name, !covered.contains(name) && followsKeptPoint(name, byIndex), Boolean::logicalOr);
    }
    return byIndex;
  }

  private static boolean followsKeptPoint(ObjectName segment, NavigableMap<Long, Boolean> byIndex) {
    var span = segment.span().orElseThrow();
    var before = byIndex.floorKey(span.after());
    return byIndex.isEmpty() // the first restore point might not have arrived yet
        || byIndex
            .subMap(before == null ? span.after() : before, true, span.last(), false)
            .containsValue(true);
  }

  Contents.Point metadata(ObjectName point) {
    return Objects.requireNonNull(metadata.get(point));
  }

  /// Returns the restore points to keep.
  public Set<ObjectName> points() {
    return points;
  }

  /// Returns whether a journal segment must be kept. A segment that belongs to no known branch is
  /// judged by its indexes.
  public boolean needs(ObjectName segment) {
    var isKept = segments.get(segment);
    return isKept != null
        ? isKept
        : followsKeptPoint(segment, preferred.getOrDefault(segment.owner(), new TreeMap<>()));
  }

  /// Returns whether a segment continues only restore points that have expired.
  boolean followsExpiredPoint(ObjectName segment) {
    var byIndex = preferred.getOrDefault(segment.owner(), new TreeMap<>());
    return byIndex.floorKey(segment.span().orElseThrow().after()) != null
        && !followsKeptPoint(segment, byIndex);
  }
}
