package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.placement.LostZoneNames;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The data of a placement group that existed according to the former cluster's settings, but was
/// not found in the backups.
///
/// @param zones the zones that are missing entirely
/// @param since edits after this time are missing; empty if the whole group is missing
/// @param holders the nodes and vaults that are recorded as having the group's backup
public record MissingBackupData(
    int group, List<ZoneId> zones, Optional<Instant> since, Set<String> holders) {
  private static final int NAMES_SHOWN = 20;

  /// Compares the restored data with the former cluster's settings.
  ///
  /// @param opened the groups that were read
  /// @param damaged the groups that cannot be read
  /// @param restored all zones that were read
  public static List<MissingBackupData> find(
      Settings cluster,
      List<GroupBackupReader> opened,
      Set<Integer> damaged,
      Set<ZoneId> restored) {

    var known = new TreeMap<Integer, GroupBackupReader>();
    opened.forEach(group -> known.put(group.number(), group));
    var missing = new ArrayList<MissingBackupData>();
    for (int number : numbers(cluster, known, damaged)) {
      var group = known.get(number);
      if (group == null) {
        var zones = missingZones(cluster, number, restored);
        // If group 0 is missing too, there are no settings that list the group's zones.
        if (!zones.isEmpty() || damaged.contains(number) || !known.containsKey(0)) {
          missing.add(
              new MissingBackupData(number, zones, Optional.empty(), holders(cluster, number)));
        }
      } else {
        of(cluster, group, missingZones(cluster, number, restored)).ifPresent(missing::add);
      }
    }
    return missing;
  }

  /// Returns the missing data of a group that was read.
  ///
  /// @param zones the group's zones that are missing entirely
  static Optional<MissingBackupData> of(
      Settings cluster, GroupBackupReader group, List<ZoneId> zones) {
    if (group.isLimited()
        || (zones.isEmpty() && !group.isIncomplete() && !lacksSaved(cluster, group))) {
      return Optional.empty();
    }
    var since = Optional.of(Instant.ofEpochMilli(group.untilMillis()));
    return Optional.of(
        new MissingBackupData(group.number(), zones, since, holders(cluster, group.number())));
  }

  /// Returns the numbers of all groups that are known to have existed.
  private static Set<Integer> numbers(
      Settings cluster, Map<Integer, GroupBackupReader> known, Set<Integer> damaged) {
    var numbers = new TreeSet<>(cluster.groups().keySet());
    numbers.addAll(cluster.backups().savedGroups().keySet());
    numbers.addAll(damaged);
    numbers.add(0);
    if (!known.containsKey(0)) {
      known.values().forEach(group -> numbers.addAll(group.point().getGroupsList()));
    }
    return numbers;
  }

  private static boolean lacksSaved(Settings cluster, GroupBackupReader group) {
    var backup =
        cluster.backups().savedGroup(group.number()).orElse(SavedGroup.getDefaultInstance());
    var journal =
        cluster.backups().savedJournal(group.number()).orElse(SavedJournal.getDefaultInstance());
    return group.lacks(backup.getPosition(), backup.getIndex())
        || group.lacks(journal.getPosition(), journal.getIndex())
        || group.mayLackPoint(backup)
        || lacksRecovery(cluster.group(group.number()).getFounding(), backup, group.history());
  }

  /// Returns whether a group was recovered after its backup, and the vaults have only the old log.
  private static boolean lacksRecovery(int founding, SavedGroup backup, GroupHistory history) {
    return backup.getFounding() > 0
        && backup.getFounding() < founding
        && history.branches().stream()
            .allMatch(branch -> Lineages.founding(branch.tip().getIndex()) < founding);
  }

  /// Returns the zones of a group that were not restored, except zones that were still being
  /// created.
  private static List<ZoneId> missingZones(Settings cluster, int group, Set<ZoneId> restored) {
    return LostZoneNames.missingFrom(cluster, restored)
        .filter(zone -> cluster.placedZone(zone).getGroup() == group)
        .toList();
  }

  private static Set<String> holders(Settings cluster, int group) {
    var holders = new TreeSet<String>();
    cluster.backups().savedGroup(group).ifPresent(saved -> holders.addAll(saved.getNodesList()));
    cluster.backups().savedJournal(group).ifPresent(saved -> holders.addAll(saved.getNodesList()));
    return holders;
  }

  /// Describes the missing data for an administrator.
  @Override
  public String toString() {
    var text = new StringBuilder("group " + group + ": ");
    text.append(
        since
            .map(time -> "any data changed after " + time)
            .orElse(
                group == 0
                    ? "its zones, and the cluster's settings, which list the other groups and their zones"
                    : "all"));
    if (!zones.isEmpty()) {
      text.append(since.isPresent() ? ", and " : " ").append(zones.size()).append(" zones: ");
      text.append(
          zones.stream()
              .limit(NAMES_SHOWN)
              .map(ZoneId::toString)
              .collect(Collectors.joining(", ")));
      text.append(zones.size() > NAMES_SHOWN ? ", …" : "");
    }
    if (!holders.isEmpty()) {
      text.append("; a copy was stored on each of: ").append(String.join(", ", holders));
    }
    return text.toString();
  }
}
