package io.swarmdns.cluster.backup.journal;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.status.JournalSummary;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// The journals of the placement groups that this node holds. Thread-safe.
public final class GroupJournals {
  private final ClusterContext context;
  private final SettingsWriter settings;
  private final GroupJournal.Context tools;
  private final Map<Integer, GroupJournal> journals = new ConcurrentHashMap<>();

  public GroupJournals(
      ClusterContext context, SettingsWriter settings, GroupJournal.Context tools) {
    this.context = context;
    this.settings = settings;
    this.tools = tools;
  }

  /// Starts and stops journals to match the groups that this node holds, and saves any unsaved
  /// entries.
  public void poll() {
    var numbers = new TreeSet<>(context.state().settings().groups().keySet());
    numbers.add(0);
    numbers.addAll(journals.keySet());
    for (int number : numbers) {
      var held = context.groups().apply(number);
      var journal = of(number);
      if (journal.isPresent()
          && !held.map(GroupContext::state).filter(journal.get()::belongsTo).isPresent()) {
        journals.remove(number);
        context.workers().execute(journal.get()::stop);
      }
      held.ifPresent(group -> journals.computeIfAbsent(number, _ -> startJournal(group)));
    }
    journals.values().forEach(journal -> context.workers().execute(journal::save));
  }

  private GroupJournal startJournal(GroupContext group) {
    var journal = new GroupJournal(context, group, tools, settings);
    journal.start();
    return journal;
  }

  /// Returns the journal of a group, or empty if this node does not hold the group.
  public Optional<GroupJournal> of(int group) {
    return Optional.ofNullable(journals.get(group));
  }

  /// Summarizes the progress of all journals for metrics.
  public JournalSummary summary() {
    long now = context.clock().millis();
    long oldest =
        journals.values().stream()
            .flatMap(journal -> journal.notDurableSinceMillis().stream())
            .min(Comparator.naturalOrder())
            .orElse(now);
    return new JournalSummary(Math.abs(now - oldest), tools.bytes().sum(), tools.failures().sum());
  }
}
