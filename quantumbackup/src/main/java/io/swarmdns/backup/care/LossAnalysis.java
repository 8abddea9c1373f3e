package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RestorePoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Determines which backups a vault alone can restore. It divides the objects into branches and
/// follows the journals as a restore does. An instance serves one run.
final class LossAnalysis {
  private final Findings findings;
  private final Repair repair;
  private final Map<ObjectName, Verdict.Point> points;
  private final Map<ObjectName, Long> newest;
  private final Map<ObjectName, Loss> losses = new HashMap<>();
  private final List<ObjectName> gaps = new ArrayList<>();

  /// @param points the restore points of this vault and of the other vaults
  /// @param newest see [VaultVerifier.Task]
  /// @param isWanted selects the restore points that the vault must have
  LossAnalysis(
      Findings findings,
      Repair repair,
      Map<ObjectName, Verdict.Point> points,
      Map<ObjectName, Long> newest,
      Predicate<ObjectName> isWanted) {
    this.findings = findings;
    this.repair = repair;
    this.points = points;
    this.newest = newest;
    var judged = new HashSet<>(newest.keySet());
    judged.addAll(findings.signedPoints().keySet());
    findings.defective().stream().filter(ObjectName::isPoint).forEach(judged::add);
    // An older backup that no vault can supply is a loss only for the vaults that still list it.
    repair.refused().stream().filter(isWanted).forEach(judged::add);
    for (var point : judged) {
      if (!findings.isUsable(point)) {
        lose(point, defectsOf(point));
      }
    }
    points.values().stream()
        .map(Verdict.Point::metadata)
        .collect(Collectors.groupingBy(point -> point.name().owner()))
        .forEach(this::followJournals);
  }

  /// Returns the losses, newest first.
  List<Loss> losses() {
    return losses.values().stream()
        .sorted(
            Comparator.comparingLong((Loss loss) -> -loss.point().sequence())
                .thenComparing(Loss::point))
        .toList();
  }

  /// Returns the intact backups whose journals end before their successors. A leader can be
  /// replaced before it has saved those entries, so this is no sign of damage.
  List<ObjectName> gaps() {
    return gaps.stream().sorted().toList();
  }

  private void followJournals(String owner, List<RestorePoint> ownPoints) {
    var segments =
        Stream.of(
                findings.withVerdict(Verdict.Segment.class), findings.defective(), repair.refused())
            .flatMap(Collection::stream)
            .filter(name -> name.span().isPresent() && name.owner().equals(owner))
            .distinct()
            .toList();
    var visited = new HashSet<ObjectName>();
    for (var branch : RestorePoint.branches(ownPoints, segments, findings)) {
      var journal =
          new TreeSet<>(
              Comparator.comparingLong(LossAnalysis::after)
                  .thenComparing(Comparator.naturalOrder()));
      journal.addAll(branch.segments());
      Verdict.Point next = null;
      for (var name : branch.points()) {
        var point = Objects.requireNonNull(points.get(name));
        if (visited.add(name) && findings.isUsable(name)) {
          follow(point, Optional.ofNullable(next), branch, journal);
        }
        next = point;
      }
    }
  }

  private void follow(
      Verdict.Point point,
      Optional<Verdict.Point> next,
      Branch branch,
      SortedSet<ObjectName> journal) {
    var name = point.metadata().name();
    long reached = reachableIndex(point, journal);
    long end = next.map(later -> later.metadata().index()).orElse(Long.MAX_VALUE);
    boolean isNewest = next.isEmpty();
    boolean isSuccessorKept = !isNewest && next.get().previous().equals(point.hash());
    // The journal after a pruned successor is not needed, unless it continues this backup directly.
    boolean needsWholeJournal = isNewest || isSuccessorKept;

    var defects = new LinkedHashSet<ObjectName>();
    boolean hasSegmentAfterHole = false;
    for (var segment : segmentsBetween(reached, end, journal)) {
      boolean isNeeded = needsWholeJournal || after(segment) <= reached;
      if (isNeeded && !findings.isUsable(segment)) {
        defects.addAll(defectsOf(segment));
      }
      // A segment that spans the successor may have been saved for that backup alone.
      if (isSuccessorKept && last(segment) <= end) {
        hasSegmentAfterHole = true;
      }
    }
    if (isNewest) {
      defects.addAll(branch.unreadable());
    }

    boolean lacksSavedEntries = reached < newest.getOrDefault(name, 0L);
    if (!defects.isEmpty()) {
      lose(name, List.copyOf(defects));
    } else if (hasSegmentAfterHole || lacksSavedEntries) {
      String cause = "the journal after log index " + reached + " is missing";
      losses.put(name, new Loss(name, List.of(cause), true));
    } else if (isSuccessorKept && reached < end) {
      gaps.add(name);
    }
  }

  /// Returns the log index up to which usable segments continue a restore point without a hole.
  private long reachableIndex(Verdict.Point point, SortedSet<ObjectName> journal) {
    long reached = point.metadata().index();
    for (var segment : journal) {
      if (after(segment) <= reached && findings.isUsable(segment)) {
        reached = Math.max(reached, last(segment));
      }
    }
    return reached;
  }

  /// Returns the segments that have entries above index `start`, and at or below index `end`.
  private static List<ObjectName> segmentsBetween(
      long start, long end, SortedSet<ObjectName> journal) {
    if (start >= end) {
      return List.of();
    }
    return journal.stream()
        .filter(segment -> last(segment) > start && after(segment) < end)
        .toList();
  }

  private static long after(ObjectName segment) {
    return segment.span().orElseThrow().after();
  }

  private static long last(ObjectName segment) {
    return segment.span().orElseThrow().last();
  }

  /// Returns the objects that make an unusable restore point or journal segment so.
  private List<ObjectName> defectsOf(ObjectName name) {
    var verdict = findings.verdicts().get(name);
    return verdict == null || !verdict.isIntact()
        ? List.of(name)
        : verdict.references().stream().filter(other -> !findings.isUsable(other)).toList();
  }

  private void lose(ObjectName point, List<ObjectName> defects) {
    losses.put(
        point,
        new Loss(
            point,
            defects.stream().map(this::cause).toList(),
            defects.stream().anyMatch(this::isPermanent)));
  }

  private boolean isPermanent(ObjectName defect) {
    var verdict = findings.verdicts().get(defect);
    return verdict == null
        ? !repair.refused().contains(defect)
        : verdict instanceof Verdict.Damaged
            || verdict instanceof Verdict.Foreign
            || repair.hasLastingError(defect);
  }

  private String cause(ObjectName defect) {
    var state =
        switch (findings.verdicts().get(defect)) {
          case null -> "is missing";
          case Verdict.Damaged _ -> "is damaged";
          case Verdict.Foreign _ -> "belongs to another cluster";
          case Verdict.Unattributed _ ->
              "is damaged, and may belong to another cluster (repair or delete it by hand)";
          case Verdict.Unreadable(var error, var _) -> "cannot be read (" + error + ")";
          case Verdict.Data _, Verdict.Point _, Verdict.Segment _ -> "cannot be read";
        };
    var failure = repair.failures().get(defect);
    return defect + " " + state + (failure == null ? "" : ", and " + failure);
  }
}
