package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.InstantConverter;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.AuditedZone;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "audit",
    description =
        "Shows the audit log: who changed zones, nodes, tokens, administrators and settings.",
    footer = {
      "",
      "The newest changes are listed first. Every node keeps about half a million"
          + " entries per placement group. NODE is the node that received the request;"
          + " that node also wrote a line about the change to its own log.",
      "",
      "Examples:",
      "  swarmctl audit --since 2h",
      "  swarmctl audit --author alice --zone example.org -o json"
    })
public final class AuditCommand extends SwarmCommand {
  private final ChangeSummaries summaries = new ChangeSummaries();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = InstantConverter.class,
      description =
          "Show only changes since this time: an age such as 2h or 7d, a local time such as 15:06, or"
              + " a date such as 2026-01-31Z or 2026-01-31T12:00+01:00.")
  private @Nullable Instant since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = InstantConverter.class,
      description = "Show only changes before this time, in the same format as --since.")
  private @Nullable Instant until;

  @Option(
      names = "--author",
      paramLabel = "NAME",
      defaultValue = "",
      description = "Show only changes by this author.")
  private String author = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      defaultValue = "",
      description = "Show only changes to this zone.")
  private String zone = "";

  @Mixin private ViewOption view = new ViewOption();

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      defaultValue = "100",
      description = "Maximum number of entries, up to 10000. Default: ${DEFAULT-VALUE}.")
  private int limit = 100;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        AuditRequest.newBuilder()
            .setFromMillis(millis(since))
            .setUntilMillis(millis(until))
            .setAuthor(author)
            .setOrigin(view.optionalZone(zone))
            .setLimit(limit)
            .build();
    var reply =
        session
            .cluster()
            .call(admin -> {
              var page = admin.getAudit(request);
              if (!session.isJson()) {
                summaries.read(admin, page.getEntriesList());
              }
              return page;
            });
    session.list(columns(session), "changes", "no matching changes", reply.getEntriesList());
    if (reply.getMore()) {
      session.print("older entries are omitted; use --limit or --until to see them");
    }
    if (reply.getUnreachableGroupsCount() > 0) {
      session.warn(
          "entries may be missing, because no node of these placement groups is reachable: "
              + Cells.abbreviate(reply.getUnreachableGroupsList())
              + "; see swarmctl status");
    }
    session.warn(summaries.warning());
    return ExitCode.DONE;
  }

  private Columns<AuditEntry> columns(CommandSession session) {
    return Columns.<AuditEntry>none()
        .with("TIME", "time", entry -> Cells.time(entry.getTimeMillis()))
        .with("AUTHOR", "author", AuditEntry::getAuthor)
        .with("NODE", "node", entry -> Cells.orNull(entry.getNode()))
        .with("CHANGE", "what", entry -> what(session, entry))
        .with("COMMENT", "comment", entry -> Cells.orNull(entry.getComment()))
        .withDetail(
            "ZONES",
            "zones",
            entry -> entry.getZonesList().stream().map(AuditedZone::getOrigin).toList())
        .withDetail("GROUP", "group", AuditEntry::getGroup)
        .withDetail("INDEX", "index", AuditEntry::getIndex)
        .withDetail("REQUEST ID", "request_id", entry -> Cells.hex(entry.getRequestId()));
  }

  private static long millis(@Nullable Instant time) {
    return time == null ? 0 : Math.max(0, time.toEpochMilli());
  }

  private List<String> what(CommandSession session, AuditEntry entry) {
    return Stream.concat(
            entry.getZonesList().stream().map(zone -> text(session, entry, zone)),
            entry.getSettingsList().stream())
        .toList();
  }

  private String text(CommandSession session, AuditEntry entry, AuditedZone zone) {
    // A person needs the serial for swarmctl zone undo.
    var subject =
        session.isForPerson()
            ? zone.getOrigin() + " serial " + Integer.toUnsignedString(zone.getSerial())
            : "changed " + zone.getOrigin();
    return summaries
        .of(entry, zone)
        .map(summary -> subject + ": " + summary)
        .orElseGet(() -> text(zone));
  }

  private static String text(AuditedZone zone) {
    if (zone.getDeleted()) {
      return zone.getOrigin() + " deleted";
    }
    long serial = Integer.toUnsignedLong(zone.getSerial());
    return zone.getCreated()
        ? zone.getOrigin() + " created, serial " + serial
        : zone.getOrigin()
            + (zone.getRrsetsChanged() == 0 ? " replaced, serial " : " edited, serial ")
            + serial;
  }
}
