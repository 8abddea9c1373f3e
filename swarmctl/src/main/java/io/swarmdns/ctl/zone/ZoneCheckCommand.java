package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.proto.ZoneFindings;
import io.swarmdns.proto.ZoneInfo;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "check",
    aliases = "lint",
    description =
        "Lists the problems of stored zones, such as dangling targets and invalid SPF records.",
    footer = {
      "",
      "The exit code is 1 if there are errors. Unknown results, such as timeouts, do not affect it. To check a zone file, use swarmctl zone import --dry-run. To check the whole cluster, use swarmctl doctor.",
      "",
      "Examples:",
      "  swarmctl zone check",
      "  swarmctl zone check example.org --external --strict"
    })
final class ZoneCheckCommand extends SwarmCommand {
  @Parameters(paramLabel = "ZONE", description = "Zones to check. Default: all zones.")
  private List<String> zones = List.of();

  @Option(
      names = "--external",
      description =
          "Also check the delegation, the name servers, child delegations and outside targets. A node sends the queries.")
  private boolean external;

  @Option(names = "--strict", description = "Also fail if there are warnings.")
  private boolean strict;

  @Mixin private ViewOption view = new ViewOption();

  private final Map<Severity, Integer> counts = new EnumMap<>(Severity.class);

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var results = new LinkedHashMap<String, ZoneFindings>();
    var failures = new ArrayList<CommandFailure>();
    for (var zone : selectedZones(session)) {
      var request = CheckZoneRequest.newBuilder().setOrigin(zone).setExternal(external).build();
      try {
        var found = session.cluster().call(admin -> admin.checkZone(request));
        results.put(zone, found);
        print(session, zone, found);
      } catch (CommandFailure e) {
        e.rethrowIfUnreachable();
        failures.add(e);
      }
    }
    if (!results.isEmpty() || failures.isEmpty()) {
      session.printJson(json -> fields(json, results));
      session.print(
          "zones: %d, errors: %d, warnings: %d, unknown: %d"
              .formatted(
                  results.size(),
                  count(Severity.ERROR),
                  count(Severity.WARNING),
                  count(Severity.UNKNOWN)));
    }
    CommandFailure.throwIfAny(failures);
    return count(Severity.ERROR) > 0 || (strict && count(Severity.WARNING) > 0)
        ? ExitCode.FAILED
        : ExitCode.DONE;
  }

  private int count(Severity severity) {
    return counts.getOrDefault(severity, 0);
  }

  private Set<String> selectedZones(CommandSession session) throws InterruptedException {
    var selected = new LinkedHashSet<>(zones.stream().map(view::zone).toList());
    if (zones.isEmpty()) {
      ZoneListPager.read(
          session.cluster(),
          ListZonesRequest.newBuilder(),
          page -> {
            page.stream().map(ZoneInfo::getOrigin).filter(view::lists).forEach(selected::add);
            return true;
          });
    }
    return selected;
  }

  private void print(CommandSession session, String zone, ZoneFindings found) {
    if (found.getFindingsCount() > 0) {
      session.print(Printable.of(zone));
    }
    for (var each : found.getFindingsList()) {
      counts.merge(each.getSeverity(), 1, Integer::sum);
      session.print(
          Printable.of(
              "  %s: %s: %s%s"
                  .formatted(
                      severity(each),
                      (each.getOwner() + " " + each.getType()).strip(),
                      each.getMessage(),
                      each.getAdvice().isEmpty() ? "" : " (" + each.getAdvice() + ")")));
    }
    if (found.getMore()) {
      session.print("  further findings may be omitted; correct these, and repeat the check");
    }
    session.terminal().flush();
  }

  private static String severity(ZoneFinding finding) {
    return finding.getSeverity().name().toLowerCase(Locale.ROOT);
  }

  private static void fields(JsonOutput json, Map<String, ZoneFindings> results) {
    json.array("zones");
    results.forEach((zone, found) -> {
      json.object().field("origin", zone).field("more", found.getMore()).array("findings");
      found
          .getFindingsList()
          .forEach(each ->
              json.object()
                  .field("severity", severity(each))
                  .field("code", each.getCode())
                  .field("owner", each.getOwner())
                  .field("type", Cells.orNull(each.getType()))
                  .field("message", each.getMessage())
                  .field("advice", Cells.orNull(each.getAdvice()))
                  .field("last_query", Cells.time(each.getUsage().getLastQueryMillis()))
                  .endObject());
      json.endArray().endObject();
    });
    json.endArray();
  }
}
