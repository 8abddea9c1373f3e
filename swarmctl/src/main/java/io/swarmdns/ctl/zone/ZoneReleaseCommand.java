package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl zone release`: if one zone cannot be released, the remaining zones are still released.
@Command(
    name = "release",
    description =
        "Detaches zones from their primary servers or zone files and makes them editable.",
    footer = {
      "",
      "Use this command to convert a secondary zone into a primary zone. The zone keeps its"
          + " current records. Later changes on the former primary server or in the zone file are"
          + " ignored. To undo the release, use swarmctl zone follow.",
      "",
      "A zone that has never been transferred is dropped. A zone that another server has signed"
          + " needs swarmctl dnssec import before its signatures expire. At a terminal, the"
          + " command prompts for confirmation in both cases.",
      "",
      "Example:",
      "  swarmctl zone release --check example.org"
    })
final class ZoneReleaseCommand extends SwarmCommand {
  @Parameters(arity = "1..*", paramLabel = "ZONE", description = "Zone names.")
  private List<String> zones = new ArrayList<>();

  @Option(
      names = "--check",
      description =
          "First refresh each zone, and compare it by AXFR with all its primary servers. A zone is"
              + " not released if it differs, was never transferred, or has an unreachable primary"
              + " server; the exit code is then 3.")
  private boolean check;

  @Option(
      names = "--convert-powerdns",
      description =
          "After the release, convert the ALIAS and LUA records that PowerDNS has transferred as"
              + " TYPE65401 and TYPE65402, so that they take effect. Also works for a released zone."
              + " If a record cannot be converted, the zone is not released, and the exit code is 3.")
  private boolean convertsPowerDns;

  @Mixin private ViewOption view = new ViewOption();

  @Mixin private YesOption yes = new YesOption();

  private final List<String> dropped = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var failures = new ArrayList<CommandFailure>();
    for (var origin : zones.stream().map(view::zone).toList()) {
      var request = ZoneRequest.newBuilder().setOrigin(origin).build();
      try {
        if (check) {
          checkAndRelease(session, request);
        } else {
          release(session, request);
        }
        if (convertsPowerDns && !dropped.contains(origin)) {
          new PowerDnsRecords(session, origin).convert();
        }
      } catch (CommandFailure e) {
        failures.add(e);
      }
    }
    CommandFailure.throwIfAny(failures);
    session.printJson(json -> json.field("outcome", "done").field("dropped", dropped));
    return ExitCode.DONE;
  }

  private void checkAndRelease(CommandSession session, ZoneRequest request)
      throws InterruptedException {
    var zone = session.cluster().call(admin -> admin.getZone(request));
    if (!hasSource(zone)) {
      session.print(zone.getOrigin() + " is already released, so it was not compared");
      return;
    }
    try {
      refresh(session, request, zone);
      for (var primary : zone.getPrimariesList()) {
        requireSame(session, zone.getOrigin(), primary);
      }
    } catch (CommandFailure e) {
      var lines = new ArrayList<>(List.of(zone.getOrigin() + " was not released:"));
      e.lines().forEach(line -> lines.add("  " + line));
      // NOT_LIVE, the code of an unfinished refresh, would mean that the release is committed.
      throw new CommandFailure(e.exitCode().worst(ExitCode.REFUSED), lines);
    }
    release(session, request);
  }

  private static void refresh(CommandSession session, ZoneRequest request, ZoneInfo zone)
      throws InterruptedException {
    if (zone.getPrimariesCount() == 0) {
      throw CommandFailure.refused(
          "it follows a zone file, so there is no primary server to compare with; omit --check");
    }
    var requested = session.cluster().call(admin -> admin.refreshZone(request));
    var status = new ZoneRefreshWaiter(session).awaitResult(requested);
    var failure = status.getContact().getFailure();
    if (!failure.isEmpty()) {
      throw new CommandFailure(
          ExitCode.REFUSED,
          status.hasSerial()
              ? List.of(
                  "its refresh failed: " + failure,
                  "if the primary server no longer exists, omit --check to keep the current records")
              : List.of("it has never been transferred: " + failure));
    }
  }

  private static void requireSame(CommandSession session, String origin, String primary)
      throws InterruptedException {
    var request =
        CompareZoneRequest.newBuilder().setOrigin(origin).setAddress(primary).setAxfrOnly(true);
    var comparison = ZoneComparison.fetch(session, request.build());
    comparison.print(session);
    if (!comparison.isSame()) {
      var lines = new ArrayList<>(List.of("it differs from primary server " + primary));
      lines.add(
          "if the zone changed there without a new serial, increase the serial or run: swarmctl"
              + " zone transfer "
              + ShellCommand.word(origin));
      new PowerDnsRecords(session, origin).comparisonAdvice().ifPresent(lines::add);
      throw new CommandFailure(ExitCode.REFUSED, lines);
    }
  }

  private void release(CommandSession session, ZoneRequest request) throws InterruptedException {
    var origin = request.getOrigin();
    var warnings = session.cluster().call(admin -> admin.planRelease(request)).getDiagnosticsList();
    var codes = warnings.stream().map(TextProblem::getCode).toList();
    boolean needsKeys = codes.contains("keys-missing");
    boolean isDropped = codes.contains("never-transferred");
    if (convertsPowerDns && !isDropped && hasSource(new ZoneReader(session, origin).info())) {
      var records = new PowerDnsRecords(session, origin);
      records.requireConvertible();
      if (needsKeys && records.exist()) {
        throw CommandFailure.refused(
            origin
                + " was not released, because converting records in a signed zone needs its keys; release it without --convert-powerdns, run swarmctl dnssec import, and repeat this command");
      }
    }
    session.warn(
        warnings.stream()
            .filter(each -> !convertsPowerDns || !each.getCode().equals("powerdns-records"))
            .toList(),
        "");
    if (isDropped || needsKeys) {
      confirm(session, (isDropped ? "Drop " : "Release ") + origin + "?", origin);
    }
    session.cluster().call(admin -> admin.releaseZone(request));
    if (isDropped) {
      dropped.add(origin);
      session.print(origin + " is dropped, because it was never transferred");
    } else {
      session.print(
          origin + " is released" + (needsKeys ? "" : " and can now be edited in the cluster"));
    }
  }

  private static boolean hasSource(ZoneInfo zone) {
    return zone.getPrimariesCount() > 0 || !zone.getFollowsNode().isEmpty();
  }

  /// Prompts only at a terminal, because existing scripts release zones without `--yes`.
  private void confirm(CommandSession session, String question, String origin) {
    if (session.terminal().isInteractive() && !session.confirmed(question, yes)) {
      throw CommandFailure.failed(origin + " was not released");
    }
  }
}
