package io.swarmdns.cluster.backup;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.zone.name.DomainName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What a swarm had in a placement group, as its settings tell, and what was read of its backups
/// has not.
///
/// @param zones that are missing altogether
/// @param since edits that were made later are missing; empty: everything is
/// @param holders that have it, as far as is known
public record MissingPart(
    int group, List<DomainName> zones, Optional<Instant> since, Set<String> holders) {
  private static final int NAMES_SHOWN = 20;

  /// Compares what was read with what there was.
  ///
  /// @param opened the groups that were read, group 0 first
  /// @param damaged those that cannot be
  /// @param there all zones that were read
  static List<MissingPart> among(
      List<OpenedGroup> opened, Set<Integer> damaged, Set<DomainName> there) {
    var swarm = opened.getFirst().state().settings();
    var known = new TreeMap<Integer, OpenedGroup>();
    opened.forEach(group -> known.put(group.number(), group));
    var missing = new ArrayList<MissingPart>();
    for (int number : numbers(swarm, known, damaged)) {
      var group = known.get(number);
      if (group == null) {
        var zones = absent(swarm, number, there);
        // Where the settings are missing, too, they tell of no zones.
        if (!zones.isEmpty() || damaged.contains(number) || !known.containsKey(0)) {
          missing.add(new MissingPart(number, zones, Optional.empty(), holders(swarm, number)));
        }
      } else if (!group.isLimited()) {
        var zones = absent(swarm, number, there);
        if (!zones.isEmpty() || group.lacks(savedIndex(swarm, number))) {
          var since = Instant.ofEpochMilli(group.untilMillis());
          missing.add(new MissingPart(number, zones, Optional.of(since), holders(swarm, number)));
        }
      }
    }
    return missing;
  }

  /// All groups that there were.
  private static Set<Integer> numbers(
      Settings swarm, Map<Integer, OpenedGroup> known, Set<Integer> damaged) {
    var numbers = new TreeSet<>(swarm.groups().keySet());
    numbers.addAll(swarm.savedGroups().keySet());
    numbers.addAll(damaged);
    numbers.add(0);
    if (!known.containsKey(0)) {
      known.values().forEach(group -> numbers.addAll(group.point().getGroupsList()));
    }
    return numbers;
  }

  private static long savedIndex(Settings swarm, int group) {
    return Math.max(
        swarm.savedGroup(group).map(SavedGroup::getIndex).orElse(0L),
        swarm.savedJournal(group).map(SavedJournal::getIndex).orElse(0L));
  }

  /// Without those that were still being made.
  private static List<DomainName> absent(Settings swarm, int group, Set<DomainName> there) {
    return swarm.placedZones().entrySet().stream()
        .filter(placed -> placed.getValue().getGroup() == group)
        .filter(placed -> placed.getValue().getMaker().isEmpty())
        .map(Map.Entry::getKey)
        .filter(zone -> !there.contains(zone))
        .sorted()
        .toList();
  }

  private static Set<String> holders(Settings swarm, int group) {
    var holders = new TreeSet<String>();
    swarm.savedGroup(group).ifPresent(saved -> holders.addAll(saved.getNodesList()));
    swarm.savedJournal(group).ifPresent(saved -> holders.addAll(saved.getNodesList()));
    return holders;
  }

  /// For people.
  @Override
  public String toString() {
    var text = new StringBuilder("group " + group + ": ");
    text.append(
        since
            .map(time -> "what was changed after " + time + ", if anything")
            .orElse(
                group == 0
                    ? "its zones, and the settings, which tell what else there was"
                    : "all"));
    if (!zones.isEmpty()) {
      text.append(since.isPresent() ? ", and " : " ").append(zones.size()).append(" zones: ");
      text.append(
          zones.stream()
              .limit(NAMES_SHOWN)
              .map(DomainName::toString)
              .collect(Collectors.joining(", ")));
      text.append(zones.size() > NAMES_SHOWN ? ", …" : "");
    }
    if (!holders.isEmpty()) {
      text.append("; each of these has it: ").append(String.join(", ", holders));
    }
    return text.toString();
  }
}
