package io.swarmdns.ctl.stats;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.InstantConverter;
import io.swarmdns.proto.ResponseCounts;
import io.swarmdns.proto.StatisticsRequest;
import io.swarmdns.proto.TopEntry;
import io.swarmdns.proto.TrafficStatistics;
import io.swarmdns.system.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// `swarmctl stats`: shows the query statistics.
@Command(
    name = "stats",
    description =
        "Shows the queries of a zone or of the whole cluster: totals, responses and top lists.",
    footer = {
      "",
      "Totals and responses are exact. Under heavy traffic, the lists are estimates. JSON output also has longer lists, and the counts over time.",
      "",
      "Examples:",
      "  swarmctl stats",
      "  swarmctl stats example.org --since 7d -o json | jq .queries"
    })
public final class StatsCommand extends SwarmCommand {
  private static final int ROWS_MAX = 10;
  private static final int NAME_CHARS_MAX = 76;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ZONE",
      defaultValue = "",
      description = "The zone. Default: all queries.")
  private String zone = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      defaultValue = "1d",
      description =
          "Start of the period: an age such as 2h or 7d, a local time such as 15:06, or a date such as 2026-01-31Z. At most 400 days ago. Default: ${DEFAULT-VALUE}.")
  private String since = "";

  @Mixin private ViewOption view = new ViewOption();

  private record TopList(String title, String key, List<TopEntry> entries) {}

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        StatisticsRequest.newBuilder()
            .setOrigin(optionalZone(view, zone))
            .setSince(period(since))
            .build();
    var reply = session.cluster().call(admin -> admin.getStatistics(request));
    if (session.isJson()) {
      session.printJson(json -> fields(json, reply));
    } else {
      print(session, reply);
    }
    new CoverageOutput(reply.getCoverage()).print(session);
    return ExitCode.DONE;
  }

  static String optionalZone(ViewOption view, String zone) {
    if (zone.isEmpty() && view.isGiven()) {
      throw CommandFailure.usage("--view requires a zone");
    }
    return view.optionalZone(zone);
  }

  /// Converts a time to an age. The node validates an age.
  static String period(String typed) {
    if (typed.isBlank()) {
      throw CommandFailure.usage("the period is empty; use an age such as 90d");
    }
    try {
      return typed.contains("-") || typed.contains(":")
          ? new InstantConverter().convert(typed).until(Instant.now()).toSeconds() + "s"
          : typed;
    } catch (TypeConversionException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
  }

  private static List<TopList> lists(TrafficStatistics reply) {
    return List.of(
        new TopList("TYPE", "types", reply.getTypesList()),
        new TopList("TRANSPORT", "transports", reply.getTransportsList()),
        new TopList("ZONE", "zones", reply.getZonesList()),
        new TopList("NAME", "names", reply.getNamesList()),
        new TopList("MISSING NAME", "missing_names", reply.getMissingNamesList()),
        new TopList("NETWORK", "networks", reply.getNetworksList()),
        new TopList("POOL TARGET", "targets", reply.getTargetsList()));
  }

  private static void print(CommandSession session, TrafficStatistics reply) {
    session.print(
        "%s: %s since %s"
            .formatted(
                reply.getOrigin().isEmpty() ? "cluster" : Printable.of(reply.getOrigin()),
                Plural.of(reply.getQueries(), "query", "queries"),
                Columns.text(Cells.time(reply.getSinceMillis()))));
    var responses = new ArrayList<TopEntry>();
    reply
        .getResponses()
        .getAllFields()
        .forEach((field, count) ->
            responses.add(
                TopEntry.newBuilder()
                    .setName(field.getName().toUpperCase(Locale.ROOT))
                    .setQueries((Long) count)
                    .build()));
    printTable(
        session,
        columns("RESPONSE")
            .withTableOnly(
                "SHARE",
                entry -> "%5.1f %%".formatted(100.0 * entry.getQueries() / reply.getQueries())),
        responses);
    if (reply.getListsSinceMillis() < reply.getSinceMillis()) {
      session.print(
          "\nthe following lists start at "
              + Columns.text(Cells.time(reply.getListsSinceMillis())));
    }
    for (var list : lists(reply)) {
      var rows =
          IntStream.range(0, list.entries.size())
              .filter(i ->
                  i < ROWS_MAX || list.key.equals("targets") || list.entries.get(i).hasDeletedBy())
              .mapToObj(list.entries::get)
              .toList();
      var columns = columns(list.title);
      printTable(
          session,
          rows.stream().anyMatch(TopEntry::hasDeletedBy)
              ? columns.withTableOnly("DELETED", StatsCommand::deletion)
              : columns,
          rows);
    }
  }

  private static Columns<TopEntry> columns(String title) {
    return Columns.<TopEntry>none()
        .withTableOnly(title, entry -> shortened(entry.getName()))
        .withTableOnly("QUERIES", TopEntry::getQueries);
  }

  /// Any client could otherwise widen the table to a thousand columns.
  private static String shortened(String name) {
    return name.length() <= NAME_CHARS_MAX
        ? name
        : name.substring(0, NAME_CHARS_MAX / 2)
            + "..."
            + name.substring(name.length() - NAME_CHARS_MAX / 2);
  }

  private static void printTable(
      CommandSession session, Columns<TopEntry> columns, List<TopEntry> rows) {
    if (!rows.isEmpty()) {
      session.print("");
      columns.printTable(session.terminal(), rows);
    }
  }

  private static @Nullable String deletion(TopEntry entry) {
    var change = entry.getDeletedBy();
    return entry.hasDeletedBy()
        ? "in serial %s by %s at %s"
            .formatted(
                Integer.toUnsignedString(change.getSerial()),
                change.getAuthor(),
                Columns.text(Cells.time(change.getTimeMillis())))
        : null;
  }

  private static void fields(JsonOutput json, TrafficStatistics reply) {
    json.field("zone", Cells.orNull(reply.getOrigin()))
        .field("since", Cells.time(reply.getSinceMillis()))
        .field("until", Cells.time(reply.getUntilMillis()))
        .field("queries", reply.getQueries());
    responses(json, reply.getResponses());
    json.field("step_seconds", reply.getStepSeconds()).array("intervals");
    for (var interval : reply.getIntervalsList()) {
      json.object()
          .field("time", Cells.time(interval.getTimeMillis()))
          .field("queries", interval.getQueries());
      responses(json, interval.getResponses());
      json.endObject();
    }
    json.endArray().field("lists_since", Cells.time(reply.getListsSinceMillis()));
    for (var list : lists(reply)) {
      json.array(list.key);
      list.entries.forEach(entry -> entry(json, entry));
      json.endArray();
    }
    new CoverageOutput(reply.getCoverage()).fields(json.object("coverage"));
    json.endObject();
  }

  private static void responses(JsonOutput json, ResponseCounts counts) {
    json.object("responses");
    ResponseCounts.getDescriptor()
        .getFields()
        .forEach(field -> json.field(field.getName(), counts.getField(field)));
    json.endObject();
  }

  private static void entry(JsonOutput json, TopEntry entry) {
    json.object().field("name", entry.getName()).field("queries", entry.getQueries());
    if (entry.hasDeletedBy()) {
      var change = entry.getDeletedBy();
      json.object("deleted_by")
          .field("zone", change.getOrigin())
          .field("serial", Integer.toUnsignedLong(change.getSerial()))
          .field("time", Cells.time(change.getTimeMillis()))
          .field("author", change.getAuthor())
          .field("comment", Cells.orNull(change.getComment()))
          .endObject();
    }
    json.endObject();
  }
}
