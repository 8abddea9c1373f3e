package io.swarmdns.ctl.stats;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.LiveQuery;
import io.swarmdns.proto.TailRequest;
import io.swarmdns.system.Plural;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl tail`: follows the queries of all nodes.
@Command(
    name = "tail",
    description = "Shows live queries from all nodes, up to 100 per second and node.",
    footer = {
      "",
      "With -o json, each line is one object. Stop with Ctrl-C.",
      "",
      "Examples:",
      "  swarmctl tail example.org",
      "  swarmctl tail --client 192.0.2.0/24 -n 20"
    })
public final class TailCommand extends SwarmCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ZONE",
      defaultValue = "",
      description = "Show only the queries that this zone answers.")
  private String zone = "";

  @Option(
      names = "--client",
      paramLabel = "NETWORK",
      defaultValue = "",
      description = "Show only queries from this address or network.")
  private String client = "";

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "Stop after this number of queries.")
  private long limit = Long.MAX_VALUE;

  @Mixin private ViewOption view = new ViewOption();

  @Override
  protected void checkArguments() {
    if (limit < 1) {
      throw CommandFailure.usage("--limit must be at least 1");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        TailRequest.newBuilder().setOrigin(StatsCommand.optionalZone(view, zone)).setClient(client);
    List<String> missing = List.of();
    // checkError() flushes the output, and detects a closed pipe.
    for (long left = limit; left > 0 && !session.terminal().out().checkError(); ) {
      var reply = session.cluster().call(admin -> admin.tailQueries(request.build()));
      request.setCursor(reply.getCursor());
      reply.getQueriesList().stream().limit(left).forEach(query -> print(session, query));
      left -= reply.getQueriesCount();
      if (reply.getSkipped() > 0) {
        session.warn(
            Plural.of(reply.getSkipped(), "query was", "queries were")
                + " skipped; select fewer with a zone or --client");
      }
      if (!missing.containsAll(reply.getMissingNodesList())) {
        session.warn(
            "no queries from %s (unreachable, not upgraded, or statistics are disabled)"
                .formatted(String.join(", ", reply.getMissingNodesList())));
      }
      missing = reply.getMissingNodesList();
    }
    return ExitCode.DONE;
  }

  private static void print(CommandSession session, LiveQuery query) {
    var time = Cells.time(query.getTimeMillis());
    var viewName = query.getOrigin().isEmpty() ? "" : ZoneOrigins.view(query.getOrigin());
    session.print(
        Printable.of(
            "%s  %s  %-15s  %s  %-9s  %-5s  %s%s"
                .formatted(
                    Columns.text(time),
                    query.getNode(),
                    query.getClient(),
                    query.getTransport(),
                    query.getResponse().toUpperCase(Locale.ROOT),
                    query.getType(),
                    query.getName(),
                    viewName.isEmpty() ? "" : "  view " + viewName)));
    session.printJson(json ->
        json.field("time", time)
            .field("node", query.getNode())
            .field("client", query.getClient())
            .field("transport", query.getTransport())
            .field("name", query.getName())
            .field("type", query.getType())
            .field("response", query.getResponse())
            .field("zone", Cells.orNull(query.getOrigin())));
  }
}
