package io.swarmdns.cluster.backup;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.cluster.node.SwarmParts;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// The journals of the placement groups that this node holds. Thread-safe.
final class GroupJournals {
  private final SwarmParts parts;
  private final SettingsWriter settings;
  private final GroupJournal.Tools tools;
  private final Map<Integer, GroupJournal> journals = new ConcurrentHashMap<>();

  GroupJournals(SwarmParts parts, SettingsWriter settings, GroupJournal.Tools tools) {
    this.parts = parts;
    this.settings = settings;
    this.tools = tools;
  }

  /// Looks which groups there are now, and whether something was left to be saved.
  void look() {
    var numbers = new TreeSet<>(parts.state().settings().groups().keySet());
    numbers.add(0);
    numbers.addAll(journals.keySet());
    for (int number : numbers) {
      var held = parts.groups().apply(number);
      var journal = of(number);
      if (journal.isPresent()
          && !held.map(GroupContext::state).filter(journal.get()::isOf).isPresent()) {
        journals.remove(number);
        parts.workers().execute(journal.get()::end);
      }
      held.ifPresent(group -> journals.computeIfAbsent(number, _ -> begin(group)));
    }
    journals.values().forEach(journal -> parts.workers().execute(journal::save));
  }

  private GroupJournal begin(GroupContext group) {
    var journal = new GroupJournal(parts, group, tools, settings);
    journal.start();
    return journal;
  }

  /// That of a group; empty where this node does not hold it.
  Optional<GroupJournal> of(int group) {
    return Optional.ofNullable(journals.get(group));
  }

  /// How far they are, for metrics.
  JournalSummary summary() {
    long now = parts.clock().millis();
    long oldest =
        journals.values().stream()
            .flatMap(journal -> journal.lackingSinceMillis().stream())
            .min(Comparator.naturalOrder())
            .orElse(now);
    return new JournalSummary(
        Math.max(0, now - oldest), tools.bytes().sum(), tools.failures().sum());
  }
}
