package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.proto.SteeringExplanation.Pool;
import io.swarmdns.proto.SteeringExplanation.Target;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl explain`: shows how a name is answered for a client.
@Command(
    name = "explain",
    description =
        "Explains which view and zone answer a client, and for a steered name the rule, the pool and each target.",
    footer = {
      "",
      "The command sends no DNS query. It uses the target health that the contacted node knows.",
      "",
      "Examples:",
      "  swarmctl explain shop.example.org A --client 203.0.113.9",
      "  swarmctl explain wiki.corp.example --client 10.1.2.3 --key office",
      "  swarmctl explain www.example.org AAAA --region fra"
    })
public final class ExplainCommand extends SwarmCommand {
  private static final Columns<SteeringExplanation> SUMMARY =
      Columns.<SteeringExplanation>none()
          .with("VIEW", "view", result -> Cells.orNull(result.getView()))
          .with("ZONE", "zone", SteeringExplanation::getZone)
          .with("SKIPPED", "skipped", result -> List.copyOf(result.getSkippedList()))
          .with("STEERED", "steered", result -> !result.getOwner().isEmpty());

  private static final Columns<SteeringExplanation> STEERING =
      SUMMARY
          .with("OWNER", "owner", SteeringExplanation::getOwner)
          .with("RECORD", "record", SteeringExplanation::getRecord)
          .with("TYPE", "type", SteeringExplanation::getType)
          .with("LOCATION", "location", result -> Cells.orNull(result.getLocation()))
          .with("RULE", "rule", SteeringExplanation::getRule)
          .with("MATCH", "match", SteeringExplanation::getMatch)
          .with("ECS SCOPE", "scope", SteeringExplanation::getScope);

  private static final Columns<Target> TARGET =
      Columns.<Target>none()
          .with("TARGET", "address", Target::getAddress)
          .with("CHOSEN", "chosen", Target::getChosen)
          .with("REASON", "reason", Target::getReason);

  @Parameters(index = "0", paramLabel = "NAME", description = "Fully qualified query name.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "Query type. Default: A.")
  private String type = "A";

  @Option(
      names = "--client",
      paramLabel = "ADDRESS",
      description = "IP address of the client. Default: an address that has no location.")
  private String client = "";

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description = "Region of the answering node. Default: the contacted node's region.")
  private String region = "";

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "TSIG key that signs the query. Default: unsigned.")
  private String key = "";

  @Option(
      names = "--local",
      paramLabel = "ADDRESS",
      description = "Address of the node that receives the query.")
  private String local = "";

  @Option(
      names = "--view",
      paramLabel = "VIEW",
      description = "Use this view, even if the client does not match it.")
  private String view = "";

  @Override
  protected void checkArguments() {
    if (RecordTypes.parse(type).isEmpty()) {
      throw CommandFailure.usage(
          "'%s' is not a record type; give the full name, as in: swarmctl explain www.example.org A"
              .formatted(Printable.of(type)));
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        ExplainRequest.newBuilder()
            .setName(ZoneOrigins.absolute(name))
            .setType(type)
            .setClient(client)
            .setRegion(region)
            .setKey(key.isEmpty() ? "" : ZoneOrigins.absolute(key))
            .setLocal(local)
            .setView(view)
            .build();
    var result = session.cluster().call(admin -> admin.explainSteering(request));
    if (session.isJson()) {
      session.printJson(json -> fields(json, result));
    } else {
      var shown = result.getView().isEmpty() ? "(default)" : result.getView();
      columns(result).printDetails(session.terminal(), result.toBuilder().setView(shown).build());
      result.getPoolsList().forEach(pool -> print(session, pool));
    }
    result.getWarningsList().forEach(session::warn);
    return ExitCode.DONE;
  }

  private static Columns<SteeringExplanation> columns(SteeringExplanation result) {
    var columns = result.getOwner().isEmpty() ? SUMMARY : STEERING;
    return result.hasAlias()
        ? columns
            .with("ALIAS TARGET", "alias_target", it -> it.getAlias().getTarget())
            .with(
                result.getOwner().isEmpty() ? "ADDRESSES" : "DEFAULT ANSWER",
                "addresses",
                it -> List.copyOf(it.getAlias().getAddressesList()))
            .with("LAST ERROR", "last_error", it -> Cells.orNull(it.getAlias().getError()))
            .with(
                "FAILING SINCE",
                "failing_since",
                it -> Cells.time(it.getAlias().getErrorSinceMillis()))
        : columns;
  }

  private static void print(CommandSession session, Pool pool) {
    session.print("");
    var verdict = pool.getChosen() ? "chosen" : "not chosen";
    session.print(
        Printable.of("Pool " + pool.getName() + ", " + verdict + ": " + pool.getReason()));
    TARGET.printTable(session.terminal(), pool.getTargetsList());
  }

  private static void fields(JsonOutput json, SteeringExplanation result) {
    columns(result).fields(json, result);
    json.array("pools");
    for (var pool : result.getPoolsList()) {
      json.object().field("name", pool.getName()).field("chosen", pool.getChosen());
      TARGET.array(json.field("reason", pool.getReason()), "targets", pool.getTargetsList());
      json.endObject();
    }
    json.endArray().field("warnings", List.copyOf(result.getWarningsList()));
  }
}
