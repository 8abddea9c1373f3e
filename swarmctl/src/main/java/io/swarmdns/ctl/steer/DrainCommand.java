package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.TargetDrains;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The arguments and the output that `pool drain` and `pool undrain` share.
abstract class DrainCommand extends SwarmCommand {
  static final Columns<TargetDrain> COLUMNS =
      Columns.<TargetDrain>none()
          .withTableOnly(
              "DRAINED",
              drain -> drain.getPool().isEmpty() ? drain.getAddress() : "pool " + drain.getPool())
          .withDetail("POOL", "pool", drain -> Cells.orNull(drain.getPool()))
          .withDetail("ADDRESS", "address", drain -> Cells.orNull(drain.getAddress()))
          .with("ZONE", "zone", drain -> Cells.orNull(drain.getZone()))
          .with("NODE", "node", drain -> Cells.orNull(drain.getNode()))
          .with("SINCE", "since", drain -> Cells.time(drain.getSinceMillis()))
          .with("UNTIL", "until", drain -> Cells.time(drain.getUntilMillis()))
          .with("AUTHOR", "author", TargetDrain::getAuthor)
          .with("REASON", "reason", TargetDrain::getReason);

  /// The levels, spelled as on the command line.
  enum WaitLevel {
    committed,
    live
  }

  @Parameters(
      arity = "1..*",
      paramLabel = "POOL|ADDRESS",
      description = "Pools, or the IP addresses or host names of targets.")
  private List<String> targets = new ArrayList<>();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Affect only this zone's names and its own pools.")
  private String zone = "";

  @Mixin private ViewOption view = new ViewOption();

  @Option(
      names = "--this-node",
      description = "Affect only the answers of the contacted node. Needs no quorum.")
  private boolean thisNode;

  @Option(
      names = {"-w", "--wait"},
      paramLabel = "LEVEL",
      description =
          "When to return. committed (default), or live: when every live node has changed its answers.")
  private WaitLevel level = WaitLevel.committed;

  /// Sends the request, and prints the result as text.
  abstract TargetDrains send(CommandSession session, DrainTargetsRequest.Builder request)
      throws InterruptedException;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    TargetDrains reply;
    try {
      reply =
          send(
              session,
              DrainTargetsRequest.newBuilder()
                  .addAllTargets(targets)
                  .setZone(view.optionalZone(zone))
                  .setThisNode(thisNode)
                  .setWaitLive(level == WaitLevel.live));
    } catch (CommandFailure e) {
      if (thisNode || e.exitCode() != ExitCode.UNREACHABLE) {
        throw e;
      }
      throw new CommandFailure(
          e.exitCode(),
          Stream.concat(
                  e.lines().stream(),
                  Stream.of("without a quorum, run the command with --this-node on each node"))
              .toList());
    }
    session.printJson(json ->
        COLUMNS.array(
            json.field("warnings", List.copyOf(reply.getWarningsList())),
            "drains",
            reply.getDrainsList()));
    reply.getWarningsList().forEach(session::warn);
    if (reply.getNotLive()) {
      session.warn(
          "the change is committed, but not every live node has confirmed it; see swarmctl status");
    }
    return reply.getNotLive() ? ExitCode.NOT_LIVE : ExitCode.DONE;
  }

  @Command(
      name = "drain",
      description = "Takes a pool out of service, or an address in every pool and LUA record.",
      footer = {
        "",
        "A drain outlasts apply and any change of the pool. Resolvers keep their answers for the TTL. A drained target is served only where a rule has no other target.",
        "",
        "Examples:",
        "  swarmctl pool drain eu --reason \"power work\" --for 2h --wait live",
        "  swarmctl pool drain 192.0.2.1 2001:db8::1 --reason \"new disks\""
      })
  static final class Drain extends DrainCommand {
    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "The reason, which swarmctl status shows.")
    private String reason = "";

    @Option(
        names = "--for",
        paramLabel = "TIME",
        converter = DurationConverter.class,
        description = "End the drain after this time, such as 30m. Default: never.")
    private @Nullable Duration duration;

    @Option(
        names = "--dry-run",
        description = "Show the drains and their warnings, without changing anything.")
    private boolean dryRun;

    @Option(
        names = "--strict",
        description =
            "Drain nothing if there is a warning, for example that a name would have no healthy target.")
    private boolean strict;

    @Override
    TargetDrains send(CommandSession session, DrainTargetsRequest.Builder request)
        throws InterruptedException {
      request
          .setReason(reason)
          .setDurationSeconds(duration == null ? 0 : (int) duration.toSeconds());
      var preview = request.clone().setDryRun(true).build();
      var warnings =
          strict
              ? session.cluster().call(admin -> admin.drainTargets(preview)).getWarningsList()
              : List.<String>of();
      if (!warnings.isEmpty()) {
        warnings.forEach(session::warn);
        throw CommandFailure.refused("--strict treats warnings as errors; nothing was drained");
      }
      if (dryRun) {
        session.print("dry run: nothing is drained");
      }
      var reply =
          session
              .cluster()
              .callOnce(admin -> admin.drainTargets(dryRun ? preview : request.build()));
      if (!session.isJson()) {
        COLUMNS.printTable(session.terminal(), reply.getDrainsList());
      }
      return reply;
    }
  }

  @Command(
      name = "undrain",
      description = "Returns a drained pool or address to service.",
      footer = {
        "",
        "Give the same --zone or --this-node as for the drain. While the node has no leader, --this-node also ends the cluster's drain there.",
        "",
        "Example:",
        "  swarmctl pool undrain eu --wait live"
      })
  static final class Undrain extends DrainCommand {
    @Override
    TargetDrains send(CommandSession session, DrainTargetsRequest.Builder request)
        throws InterruptedException {
      var reply = session.cluster().callOnce(admin -> admin.undrainTargets(request.build()));
      reply
          .getDrainsList()
          .forEach(drain ->
              session.print("the drain of " + drain.getPool() + drain.getAddress() + " has ended"));
      return reply;
    }
  }
}
