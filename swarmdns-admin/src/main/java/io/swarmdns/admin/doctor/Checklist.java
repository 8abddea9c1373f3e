package io.swarmdns.admin.doctor;

import io.swarmdns.proto.DoctorCheck.State;
import io.swarmdns.proto.DoctorReport;
import io.swarmdns.system.ShellCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Collects the findings of the doctor's checks. Not thread-safe.
final class Checklist {
  static final String NOT_APPLICABLE = "not applicable";
  static final String UNKNOWN = "unknown";

  private static final int FINDINGS_MAX = 20;

  private final Map<Item, List<Entry>> entries = new EnumMap<>(Item.class);
  private final Map<Item, String> unchecked = new EnumMap<>(Item.class);

  enum Item {
    STATUS("Cluster health"),
    ROOT_KEY("Root key"),
    BACKUP("Backups"),
    DRILL("Restore test"),
    CERTIFICATE("TLS certificate"),
    ZONES("Zone contents"),
    NAME_SERVERS("Name servers"),
    SECONDARIES("Secondary servers"),
    GRANTS("Update grants"),
    HIDDEN_RECORDS("Internal records");

    private final String title;

    Item(String title) {
      this.title = title;
    }
  }

  private record Entry(State state, String text, String command) {}

  void add(Item item, State state, String text) {
    add(item, new Entry(state, text, ""));
  }

  void add(Item item, State state, String text, ShellCommand command) {
    add(item, new Entry(state, text, command.toString()));
  }

  private void add(Item item, Entry entry) {
    entries.computeIfAbsent(item, _ -> new ArrayList<>()).add(entry);
  }

  boolean hasFailed(Item item) {
    return entries.getOrDefault(item, List.of()).stream()
        .anyMatch(entry -> entry.state() == State.FAILED);
  }

  /// Records that nothing could be checked. The state stays PASSED, so the exit code is not
  /// affected.
  void markUnchecked(Item item, String verdict) {
    unchecked.put(item, verdict);
  }

  DoctorReport toMessage() {
    var report = DoctorReport.newBuilder();
    for (var item : Item.values()) {
      var found =
          entries.getOrDefault(item, List.of()).stream()
              .sorted(Comparator.comparing(Entry::state).reversed())
              .toList();
      var check =
          report
              .addChecksBuilder()
              .setCode(item.name().toLowerCase(Locale.ROOT).replace('_', '-'))
              .setTitle(item.title)
              .setUnchecked(found.isEmpty() ? unchecked.getOrDefault(item, "") : "")
              .setState(found.isEmpty() ? State.PASSED : found.getFirst().state());
      found.stream()
          .limit(FINDINGS_MAX)
          .forEach(
              each -> check.addFindingsBuilder().setText(each.text()).setCommand(each.command()));
      if (found.size() > FINDINGS_MAX) {
        check.addFindingsBuilder().setText("and " + (found.size() - FINDINGS_MAX) + " more");
      }
    }
    return report.build();
  }
}
