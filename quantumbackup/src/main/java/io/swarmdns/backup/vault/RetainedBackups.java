package io.swarmdns.backup.vault;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Determines the restore points and journal segments that a retention policy keeps. The policy
/// applies to each [Branch] separately, so that one history cannot displace another. A segment is
/// kept if it lies between a kept restore point and the next one of its branch.
public final class RetainedBackups {
  /// The value of `lockedSinceSeconds` for a vault without locks.
  public static final long UNLOCKED = Long.MAX_VALUE;

  private final Map<ObjectName, RestorePoint> candidates = new HashMap<>();
  private final NavigableSet<ObjectName> points = new TreeSet<>();

  /// Whether each segment is kept.
  private final Map<ObjectName, Boolean> segments = new HashMap<>();

  /// For each owner's preferred branch, whether the restore point at each log index is kept.
  private final Map<String, NavigableMap<Long, Boolean>> preferred = new HashMap<>();

  private final Predicate<RestorePoint> isComplete;
  private final RetentionPolicy policy;
  private final long lockedSinceSeconds;

  /// @param isComplete tests whether a restore point has all its objects
  /// @param lockedSinceSeconds objects stored after this time could still be under S3 Object Lock
  public RetainedBackups(
      Collection<RestorePoint> all,
      Predicate<RestorePoint> isComplete,
      Collection<ObjectName> journals,
      BranchFinder.SegmentReader reader,
      RetentionPolicy policy,
      long lockedSinceSeconds) {
    this.isComplete = isComplete;
    this.policy = policy;
    this.lockedSinceSeconds = lockedSinceSeconds;
    all.forEach(point -> candidates.put(point.name(), point));
    var journalsByOwner = journals.stream().collect(Collectors.groupingBy(ObjectName::owner));
    for (var owner :
        all.stream().collect(Collectors.groupingBy(point -> point.name().owner())).entrySet()) {
      var journal = journalsByOwner.getOrDefault(owner.getKey(), List.of());
      var branches = RestorePoint.branches(owner.getValue(), journal, reader);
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
        && policy.ages().nowSeconds() - seconds >= policy.keeping().longest().toSeconds();
  }

  /// Journal segments have only calendar times, so their age is derived from the age of the last
  /// restore point.
  private long endSeconds(Branch branch) {
    return branch.members().stream()
        .filter(member -> member.name().isPoint())
        .findFirst()
        .map(point ->
            policy.createdSeconds(candidate(point.name()))
                + Math.max(0, branch.endMillis() - point.dateMillis()) / 1000)
        .orElse(branch.endMillis() / 1000);
  }

  private RestorePoint candidate(ObjectName point) {
    return Objects.requireNonNull(candidates.get(point));
  }

  private NavigableMap<Long, Boolean> retain(Branch branch) {
    var all = branch.points().stream().map(this::candidate).toList();
    var kept = select(all);
    var byIndex = new TreeMap<Long, Boolean>();
    for (int i = 0; i < all.size(); i++) {
      var point = all.get(i);
      // The journal of a restore point is written, and locked, until the next point is created.
      if (i == 0 || policy.createdSeconds(all.get(i - 1)) > lockedSinceSeconds) {
        kept.add(point.name());
      }
      // Only an unlinked point of an abandoned history can have a higher index than the newest.
      long index = Math.min(point.index(), all.getFirst().index());
      byIndex.merge(index, kept.contains(point.name()), Boolean::logicalOr);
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

  /// An incomplete backup displaces no complete one. The newest complete backup also keeps all
  /// later ones, because a restore needs their journals.
  private Set<ObjectName> select(List<RestorePoint> newestFirst) {
    var kept = new HashSet<>(policy.select(newestFirst));
    var complete = newestFirst.stream().filter(isComplete).toList();
    if (!complete.isEmpty()) {
      kept.addAll(policy.select(complete));
      newestFirst
          .subList(0, newestFirst.indexOf(complete.getFirst()) + 1)
          .forEach(point -> kept.add(point.name()));
    }
    return kept;
  }

  /// Returns whether a segment has entries between a kept restore point and the next restore point.
  ///
  /// @param byIndex whether the restore point at each log index is kept
  public static boolean followsKeptPoint(ObjectName segment, NavigableMap<Long, Boolean> byIndex) {
    var span = segment.span().orElseThrow();
    var before = byIndex.floorKey(span.after());
    return byIndex.isEmpty() // the first restore point might not have arrived yet
        || byIndex
            .subMap(before == null ? span.after() : before, true, span.last(), false)
            .containsValue(true);
  }

  /// Returns the restore points to keep.
  public NavigableSet<ObjectName> points() {
    return points;
  }

  /// Returns whether a journal segment must be kept. A segment that belongs to no known branch is
  /// judged by its indexes.
  public boolean needs(ObjectName segment) {
    var isKept = segments.get(segment);
    return isKept != null ? isKept : followsKeptPoint(segment, preferredOf(segment));
  }

  private NavigableMap<Long, Boolean> preferredOf(ObjectName segment) {
    return preferred.getOrDefault(segment.owner(), new TreeMap<>());
  }

  /// Returns whether a known restore point precedes a segment.
  boolean followsPoint(ObjectName segment) {
    return preferredOf(segment).floorKey(segment.span().orElseThrow().after()) != null;
  }

  /// Returns whether a segment continues only restore points that have expired.
  boolean followsExpiredPoint(ObjectName segment) {
    return followsPoint(segment) && !followsKeptPoint(segment, preferredOf(segment));
  }
}
