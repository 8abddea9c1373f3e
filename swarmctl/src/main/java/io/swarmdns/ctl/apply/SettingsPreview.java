package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsReply.Change;
import io.swarmdns.proto.Declarations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Prints the planned changes of settings.
record SettingsPreview(ApplySettingsReply plan) {
  /// A longer object is shown without its unchanged lines.
  private static final int CONTEXT_LINES_MAX = 40;

  private static final int KEPT_SHOWN_MAX = 20;

  void print(CommandSession session) {
    for (var change : plan.getChangesList()) {
      session.print(
          Printable.of(action(change) + " " + change.getSubject() + ":")
              + (change.getWidensAccess() ? session.colours().warning("  [WIDENS ACCESS]") : ""));
      diff(change).forEach(line -> session.print(session.colours().ofDiff(line)));
      if (!change.getNote().isEmpty()) {
        session.print(session.colours().warning("  note: " + change.getNote()));
      }
    }
    plan.getKeptList().stream()
        .limit(KEPT_SHOWN_MAX)
        .forEach(text -> session.print(Printable.of("not declared, but kept: " + text)));
    if (plan.getKeptCount() > KEPT_SHOWN_MAX) {
      session.print(
          "and %,d more; -o json lists all".formatted(plan.getKeptCount() - KEPT_SHOWN_MAX));
    }
    session.print(
        plan.getChangesCount() == 0
            ? "settings: no changes"
            : "settings: %,d to create, %,d to change, %,d to delete; %,d may widen access"
                .formatted(
                    count("create"),
                    count("change"),
                    count("delete"),
                    plan.getChangesList().stream().filter(Change::getWidensAccess).count()));
  }

  void fields(JsonOutput json) {
    json.array("settings");
    for (var change : plan.getChangesList()) {
      json.object()
          .field("action", action(change))
          .field("subject", change.getSubject())
          .field("widens_access", change.getWidensAccess())
          .field("note", Cells.orNull(change.getNote()))
          .field("lines", diff(change))
          .endObject();
    }
    json.endArray().field("kept", plan.getKeptList());
  }

  private long count(String action) {
    return plan.getChangesList().stream()
        .map(SettingsPreview::action)
        .filter(action::equals)
        .count();
  }

  private static String action(Change change) {
    if (change.getBefore().getZonesCount() + change.getAfter().getZonesCount() > 0
        || change.getAfter().hasZoneDefaults()) {
      return "change";
    }
    return change.getBefore().getSerializedSize() == 0
        ? "create"
        : change.getAfter().getSerializedSize() == 0 ? "delete" : "change";
  }

  /// Compares the YAML forms in linear time. A moved line appears as removed and added.
  private static List<String> diff(Change change) {
    var before = new ArrayDeque<>(lines(change.getBefore()));
    var after = new ArrayDeque<>(lines(change.getAfter()));
    boolean hasContext = after.size() <= CONTEXT_LINES_MAX;
    var remaining = new HashMap<String, Integer>();
    after.forEach(line -> remaining.merge(line, 1, Integer::sum));
    var old = new HashSet<>(before);
    var diff = new ArrayList<String>();
    while (!before.isEmpty() || !after.isEmpty()) {
      boolean isSame = Objects.equals(before.peek(), after.peek());
      if (!isSame
          && !before.isEmpty()
          && (remaining.getOrDefault(before.peek(), 0) == 0 || old.contains(after.peek()))) {
        diff.add("- " + before.pop());
        continue;
      }
      var line = after.pop();
      remaining.merge(line, -1, Integer::sum);
      if (isSame) {
        before.pop();
      }
      if (!isSame || hasContext) {
        diff.add((isSame ? "  " : "+ ") + line);
      }
    }
    return diff;
  }

  private static List<String> lines(Declarations one) {
    Map<?, ?> tree = YamlWriter.tree(one);
    if (!tree.isEmpty() && tree.values().iterator().next() instanceof List<?> list) {
      tree = (Map<?, ?>) list.getFirst();
    }
    tree.remove("name"); // The title has it.
    return tree.isEmpty() ? List.of() : YamlWriter.compact(tree).lines().toList();
  }
}
