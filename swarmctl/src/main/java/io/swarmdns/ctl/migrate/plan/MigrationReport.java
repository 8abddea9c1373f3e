package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.ImportNotes.Omission;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints a [MigrationPlan] as text or as JSON.
record MigrationReport(CommandSession session, String file, MigrationPlan plan) {
  private static final int PLACES_MAX = 4;
  private static final Map<Effect, String> GRANTS =
      new EnumMap<>(
          Map.of(
              Effect.TRANSFER_GRANTS, "transfer",
              Effect.UPDATE_GRANTS, "update",
              Effect.NOTIFY_GRANTS, "notify"));

  /// Prints the plan as text.
  void show() {
    var remarks = plan.remarks();
    print(
        (file.equals(StandardInput.ARGUMENT) ? StandardInput.NAME : file)
            + " is a configuration for "
            + plan.program().title()
            + ".");
    print(plan.zones().text());
    showOmissions("Skipped zones:", remarks.skipped(Effect.ZONE));
    GRANTS.forEach((effect, operation) ->
        showOmissions("Skipped " + operation + " grants:", skippedGrants(effect)));
    section(title(), plan.steps().stream().map(MigrationStep::text).toList());
    if (!plan.pendingZones().isEmpty()) {
      section(
          "Not transferred yet: "
              + ZoneHierarchy.abbreviate(plan.pendingZones().keySet())
              + ", because:",
          plan.pendingZones().values().stream().distinct().limit(PLACES_MAX).toList());
    }
    showNotes("Skipped, or different in SwarmDNS:", text -> !remarks.isWarning(text));
    if (!remarks.ignoredSettings().isEmpty()) {
      section(
          "Server options that are not imported (to configure nodes, see docs/configure.md):",
          List.of());
      print("  " + settings(remarks.ignoredSettings()));
    }
    if (!plan.inaccessibleZones().isEmpty()) {
      section(
          "Add this on the old server, so that the nodes can transfer "
              + ZoneHierarchy.abbreviate(plan.inaccessibleZones())
              + ":",
          plan.legacySnippet().text().lines().toList());
      print("  then run: " + plan.legacySnippet().reloadCommand());
    }
    if (!plan.unboundConfig().isEmpty()) {
      section(
          "The old server also resolves names, which SwarmDNS does not. Point its clients at Unbound with:",
          plan.unboundConfig().lines().toList());
    }
    showNotes("Warnings:", remarks::isWarning);
  }

  private void showNotes(String title, Predicate<String> isShown) {
    var lines =
        plan.remarks().messages().entrySet().stream()
            .filter(note -> isShown.test(note.getKey()))
            .flatMap(note -> Stream.of(note.getKey(), "    " + Cells.abbreviate(note.getValue())))
            .toList();
    if (!lines.isEmpty()) {
      section(title, lines);
    }
  }

  private Map<String, Set<Omission>> skippedGrants(Effect effect) {
    var zones = new TreeMap<>(plan.remarks().skipped(effect));
    zones.keySet().retainAll(plan.zones().importable());
    return zones;
  }

  /// Prints each reason once, followed by all zones to which it applies.
  private void showOmissions(String title, Map<String, Set<Omission>> omissions) {
    var byReason = new TreeMap<String, List<String>>();
    omissions.forEach((zone, reasons) ->
        reasons.forEach(each ->
            byReason
                .computeIfAbsent(each.reason(), _ -> new ArrayList<>())
                .add(zone + " (" + each.place() + ")")));
    if (!byReason.isEmpty()) {
      section(title, List.of());
    }
    byReason.forEach((reason, zones) -> {
      print("  " + reason);
      zones.forEach(zone -> print("      " + zone));
    });
  }

  private String title() {
    if (!plan.steps().isEmpty()) {
      return "Planned changes to the cluster:";
    }
    if (!plan.zones().skipped().isEmpty() || plan.zones().total() == 0) {
      return "No changes to the cluster are planned.";
    }
    return plan.pendingZones().isEmpty()
        ? "Nothing to do: everything is already imported."
        : "Nothing to do, but some zones still await their first transfer.";
  }

  private void print(String line) {
    session.print(Printable.of(line));
  }

  private void section(String title, List<String> lines) {
    print("");
    print(title);
    lines.forEach(line -> print("  " + line));
  }

  private static String settings(Map<String, SortedSet<ConfigLocation>> settings) {
    return settings.entrySet().stream()
        .map(each -> each.getKey() + " (" + Cells.abbreviate(each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  /// Prints the plan as JSON, if JSON output was requested.
  ///
  /// @param problems the errors that occurred while the plan was executed
  void writeJson(List<String> problems) {
    if (!session.isJson()) {
      return;
    }
    var json = session.json().object().field("program", plan.program().title());
    json.field("steps", plan.steps().stream().map(MigrationStep::text).toList());
    json.field("zones_total", plan.zones().total())
        .field("zones_importable", plan.zones().importable().size())
        .field("zones_present", plan.zones().present().size());
    writeOmissions(json);
    writeJson(json, "left_out", plan.remarks().messages());
    writeJson(json, "settings", plan.remarks().ignoredSettings());
    json.field("closed_zones", plan.inaccessibleZones())
        .field(
            "at_old_server",
            plan.inaccessibleZones().isEmpty() ? null : plan.legacySnippet().text())
        .field("unbound_config", plan.unboundConfig().isEmpty() ? null : plan.unboundConfig())
        .field("problems", problems)
        .endObject()
        .end();
  }

  private void writeOmissions(JsonOutput json) {
    json.array("skipped_zones");
    plan.remarks()
        .skipped(Effect.ZONE)
        .forEach((zone, reasons) -> openOmission(json, zone, reasons).endObject());
    json.endArray().array("skipped_grants");
    GRANTS.forEach((effect, operation) ->
        skippedGrants(effect)
            .forEach((zone, reasons) ->
                openOmission(json, zone, reasons).field("operation", operation).endObject()));
    json.endArray();
  }

  private static JsonOutput openOmission(JsonOutput json, String zone, Set<Omission> reasons) {
    var texts = reasons.stream().map(each -> each.place() + ": " + each.reason()).toList();
    return json.object().field("zone", zone).field("reasons", texts);
  }

  private static void writeJson(
      JsonOutput json, String key, Map<String, SortedSet<ConfigLocation>> remarks) {
    json.array(key);
    remarks.forEach((text, places) ->
        json.object()
            .field("text", text)
            .field("places", places.stream().map(ConfigLocation::toString).toList())
            .endObject());
    json.endArray();
  }
}
