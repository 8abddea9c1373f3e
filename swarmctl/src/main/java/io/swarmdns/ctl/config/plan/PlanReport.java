package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.config.ConfigLocation;
import io.swarmdns.ctl.output.Json;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Values;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Collectors;

/// Shows a plan, for people or for programs.
record PlanReport(CommandSession session, String file, ImportPlan plan) {
  private static final int PLACES_MAX = 4;

  /// For people.
  void show() {
    var remarks = plan.remarks();
    say(
        (file.equals(StandardInput.ARGUMENT) ? StandardInput.NAME : file)
            + " is a configuration of "
            + plan.program().title()
            + ".");
    section(title(), plan.steps().stream().map(Step::text).toList());
    if (!plan.late().isEmpty()) {
      section(
          "Not here yet: " + Names.list(plan.late().keySet()) + ", because:",
          plan.late().values().stream().distinct().limit(PLACES_MAX).toList());
    }
    if (!remarks.messages().isEmpty()) {
      section("Left out, or different here:", List.of());
      remarks
          .messages()
          .forEach((text, places) -> {
            say("  " + text);
            say("      " + Values.few(places));
          });
    }
    if (!remarks.ignoredSettings().isEmpty()) {
      section("About the server, not its zones (for nodes there is docs/configure.md):", List.of());
      say("  " + settings(remarks.ignoredSettings()));
    }
    if (!plan.closed().isEmpty()) {
      section(
          "At the old server, so that the nodes get " + Names.list(plan.closed()) + ":",
          plan.atOldServer().text().lines().toList());
      say("  then: " + plan.atOldServer().reload());
    }
  }

  private String title() {
    if (!plan.steps().isEmpty()) {
      return "To do here:";
    }
    return plan.late().isEmpty()
        ? "Nothing to do: all of it is here."
        : "Nothing to do here but to wait:";
  }

  private void say(String line) {
    session.print(Printable.of(line));
  }

  private void section(String title, List<String> lines) {
    say("");
    say(title);
    lines.forEach(line -> say("  " + line));
  }

  private static String settings(Map<String, SortedSet<ConfigLocation>> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + " (" + Values.few(each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  /// For programs.
  ///
  /// @param problems of what was done
  void write(List<String> problems) {
    if (!session.isJson()) {
      return;
    }
    var json = session.json().object().field("program", plan.program().title());
    json.field("steps", plan.steps().stream().map(Step::text).toList());
    write(json, "left_out", plan.remarks().messages());
    write(json, "settings", plan.remarks().ignoredSettings());
    json.field("closed_zones", plan.closed())
        .field("at_old_server", plan.closed().isEmpty() ? null : plan.atOldServer().text())
        .field("problems", problems)
        .endObject()
        .end();
  }

  private static void write(Json json, String key, Map<String, SortedSet<ConfigLocation>> remarks) {
    json.array(key);
    remarks.forEach((text, places) ->
        json.object()
            .field("text", text)
            .field("places", places.stream().map(ConfigLocation::toString).toList())
            .endObject());
    json.endArray();
  }
}
