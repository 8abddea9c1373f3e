package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.BranchFinder;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.JournalSegment;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The history of a placement group that a restore follows (docs/formats/backup.md). Restores of
/// clusters and zones, and drills, all make this selection.
///
/// @param branch the selected branch
/// @param branches all branches, starting with the preferred one
/// @param points the selected branch's verified restore points, newest first; can be empty
/// @param journal reads the selected branch's journal
/// @param selection the branch IDs that the operator has given for this group
/// @param unusablePoints the damaged or unreadable restore points that are newer than all intact
///   ones, oldest first
public record GroupHistory(
    int group,
    Branch branch,
    List<Branch> branches,
    List<BackupPoint> points,
    JournalReader journal,
    List<String> selection,
    List<ObjectName> unusablePoints) {
  /// Selects a history for each placement group that has a restore point.
  ///
  /// @param ids the branches that the operator has selected; empty to use the preferred ones
  /// @param refused receives a message for each forged or damaged restore point
  /// @throws AmbiguousHistoryException if the operator must select a branch
  public static SortedMap<Integer, GroupHistory> select(
      Vault vault, SignerKeys signer, List<String> ids, List<String> refused) throws IOException {
    var histories = read(vault, signer, ids, refused);
    for (var id : ids) {
      if (histories.values().stream().noneMatch(history -> history.isSelectedBy(id))) {
        throw new IOException(
            "cannot select branch "
                + id
                + "; give one of these for each placement group: "
                + histories.values().stream()
                    .flatMap(history -> history.branches.stream())
                    .toList());
      }
    }
    for (var history : histories.values()) {
      if (history.selection.isEmpty()) {
        history.requireUnambiguous(ids);
      }
    }

    return histories;
  }

  /// Like [#select], but takes the preferred branch even if the choice is ambiguous.
  public static SortedMap<Integer, GroupHistory> read(
      Vault vault, SignerKeys signer, List<String> ids, List<String> refused) throws IOException {
    var histories = new TreeMap<Integer, GroupHistory>();
    var unusable = new TreeMap<ObjectName, String>();
    var byGroup =
        Points.signedBy(signer, vault, ObjectName.POINTS, unusable).stream()
            .collect(Collectors.groupingBy(BackupPoint::getGroup));
    refused.addAll(unusable.values());
    for (var entry : byGroup.entrySet()) {
      int group = entry.getKey();
      var selection = ids.stream().filter(id -> id.startsWith(group + "-")).toList();
      var branches = branches(vault, group, entry.getValue(), signer);
      var branch =
          branches.stream()
              .filter(one -> selection.stream().anyMatch(one::hasId))
              .findFirst()
              .orElse(branches.getFirst());
      var byName =
          entry.getValue().stream().collect(Collectors.toMap(Points::name, point -> point));
      var points =
          branch.points().stream().map(name -> Objects.requireNonNull(byName.get(name))).toList();
      var newest = Points.name(entry.getValue().getLast());
      var newer =
          unusable.tailMap(newest).keySet().stream()
              .filter(name -> name.owner().equals(newest.owner()))
              .toList();
      histories.put(
          group,
          new GroupHistory(
              group,
              branch,
              branches,
              points,
              new JournalReader(vault, branch.segments(), signer),
              selection,
              newer));
    }
    return histories;
  }

  /// Returns the placement groups that have only damaged or unreadable restore points, at least one
  /// of them from before a time.
  ///
  /// @param intact the groups that have a history
  public static Set<Integer> damagedGroups(
      Vault vault, SignerKeys signer, Set<Integer> intact, long untilMillis) throws IOException {
    var groups = new TreeSet<Integer>();
    for (var name : vault.list(ObjectName.POINTS)) {
      if (!name.isOfFiles() && !intact.contains(Integer.valueOf(name.owner()))) {
        groups.add(Integer.valueOf(name.owner()));
      }
    }
    var damaged = new TreeSet<Integer>();
    for (int group : groups) {
      var unusable = new TreeMap<ObjectName, String>();
      // A point that is readable only at this second attempt is missing from the restore too.
      var points = Points.signedBy(signer, vault, ObjectName.points(group), unusable);
      var names = new TreeSet<>(unusable.keySet());
      points.forEach(point -> names.add(Points.name(point)));
      if (!names.isEmpty() && PointDates.NONE.calendarMillis(names.first()) <= untilMillis) {
        damaged.add(group);
      }
    }
    return damaged;
  }

  /// Returns the branches of a placement group, starting with the preferred one.
  public static List<Branch> branches(Vault vault, int group, SignerKeys signer)
      throws IOException {
    return branches(
        vault,
        group,
        Points.signedBy(signer, vault, ObjectName.points(group), new TreeMap<>()),
        signer);
  }

  private static List<Branch> branches(
      Vault vault, int group, List<BackupPoint> points, SignerKeys signer) throws IOException {
    var all = new JournalReader(vault, vault.list(ObjectName.journal(group)), signer);
    var finder =
        new BranchFinder(all.segments(), name -> all.verify(name).map(JournalSegment::getLineage));
    points.forEach(point ->
        finder.addPoint(
            Points.name(point), point.getIndex(), point.getLineage(), PointDates.of(point)));
    return finder.find();
  }

  private boolean isSelectedBy(String id) {
    return branch.hasId(id)
        || (UnlinkedHistory.isId(group, id)
            && points.stream().anyMatch(point -> !point.hasLineage()));
  }

  private void requireUnambiguous(List<String> ids) throws AmbiguousHistoryException {
    var advice = ". Select one with --branch: " + branches;
    if (others().stream().anyMatch(branch::competesWith)) {
      throw new AmbiguousHistoryException(
          group, "several branches were written concurrently" + advice);
    }
    // The default could combine one group's abandoned branch with another group's current branch.
    if (!ids.isEmpty() && branches.size() > 1) {
      throw new AmbiguousHistoryException(group, "this group also has several branches" + advice);
    }
  }

  /// Returns the branches that were not selected.
  public List<Branch> others() {
    return branches.stream().filter(other -> !other.equals(branch)).toList();
  }

  /// Describes each branch that was not selected.
  public List<String> warnings() {
    return others().stream()
        .map(other ->
            "the history of placement group %d forks, because of a recovery or a reverted disk. Branch %s is used; to restore branch %s instead, add --branch %s"
                .formatted(group, branch, other, other.id()))
        .toList();
  }

  /// Returns the restore points that precede the state at a time, newest first.
  public List<BackupPoint> pointsUntil(long untilMillis) {
    long lastIndex = lastIndexWithin(new TimeLimit(untilMillis));
    return points.stream()
        .filter(point -> point.getIndex() <= lastIndex && point.getTimeMillis() <= untilMillis)
        .toList();
  }

  /// Returns whether a wrong clock has made the state at a time uncertain.
  public boolean isAmbiguousAt(long untilMillis) {
    var limit = new TimeLimit(untilMillis);
    var _ = lastIndexWithin(limit);
    return limit.isAmbiguous();
  }

  /// Uses the dates that are readable without decryption. A step back always starts a span.
  private long lastIndexWithin(TimeLimit limit) {
    var dates = new TreeMap<Long, Long>();
    for (var span :
        points.isEmpty()
            ? List.<Lineage.Span>of()
            : points.getFirst().getLineage().getSpansList()) {
      dates.put(span.getFirstIndex(), span.getFirstTimeMillis());
      dates.put(span.getLast().getIndex(), span.getLast().getTimeMillis());
    }
    journal.segments().stream()
        .map(ObjectName::position)
        .filter(end -> end.getSpan() != 0)
        .forEach(end -> dates.put(end.getIndex(), end.getTimeMillis()));
    points.forEach(point -> dates.put(point.getIndex(), point.getTimeMillis()));
    long lastIndex = -1;
    for (var date : dates.entrySet()) {
      if (limit.includes(date.getValue())) {
        lastIndex = date.getKey();
      }
    }
    return lastIndex;
  }

  /// Returns the IDs of the epochs whose keys are needed to restore the state at a time.
  public Set<ByteString> epochs(long untilMillis) throws IOException {
    var epochs = new LinkedHashSet<ByteString>();
    var segments = new LinkedHashSet<ObjectName>();
    for (var point : pointsUntil(untilMillis)) {
      epochs.add(points.getFirst().getEpoch()); // the newest backup supplies later serials
      epochs.add(point.getEpoch());
      journal.segments().stream()
          .filter(name -> name.position().getIndex() > point.getIndex())
          .forEach(segments::add);
      if (!point.hasLineage()) {
        segments.addAll(UnlinkedHistory.possibleForks(journal.segments()));
      }
      // The restore needs an older point if this one is incomplete or turns out to be abandoned.
      if (!selection.contains(group + UnlinkedHistory.LATER)
          && journal
              .vault()
              .lacking(point.getPacksList().stream().map(ObjectName::of).toList())
              .isEmpty()) {
        break;
      }
    }
    for (var name : segments) {
      journal.epoch(name).ifPresent(epochs::add);
    }
    return epochs;
  }

  GroupHistory without(Set<ObjectName> objects) {
    var segments = journal.segments().stream().filter(name -> !objects.contains(name)).toList();
    return new GroupHistory(
        group,
        branch,
        branches,
        points.stream().filter(point -> !objects.contains(Points.name(point))).toList(),
        new JournalReader(journal.vault(), segments, journal.signer()),
        selection,
        unusablePoints);
  }
}
