package io.swarmdns.ctl.change;

import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.TimedChangeOutput;
import io.swarmdns.ctl.edit.TimedChangeReader;
import io.swarmdns.ctl.edit.WrappingCall;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.EndTimedChangeRequest.Action;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl change`: lists, confirms, cancels and extends timed changes.
@Command(
    name = "change",
    description = "Lists, confirms, cancels and extends scheduled and temporary changes.",
    footer = {
      "",
      "The options --at and --for of swarmctl record set, add, delete and batch create these changes.",
      "",
      "Examples:",
      "  swarmctl change list",
      "  swarmctl change confirm example.org 3fa2c1d0"
    })
public final class ChangeCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(ListChanges.class, Confirm.class, Cancel.class, Extend.class);
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the timed changes that have not ended.",
      footer = {"", "Examples:", "  swarmctl change list", "  swarmctl change list example.org"})
  static final class ListChanges extends SwarmCommand {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "ZONE",
        defaultValue = "",
        description = "Show only this zone's changes, with their records and timetables.")
    private String zone = "";

    @Mixin private final ViewOption view = new ViewOption();

    @Override
    protected void checkArguments() {
      if (zone.isEmpty() && view.isGiven()) {
        throw CommandFailure.usage("--view requires ZONE; without both, all views are listed");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var list = new TimedChangeReader(session).list(zone.isEmpty() ? "" : view.zone(zone));
      if (zone.isEmpty() || session.isJson() || list.getChangesCount() == 0) {
        var listing = session.listing(TimedChangeOutput.COLUMNS, "changes", "no timed changes");
        list.getChangesList().forEach(listing::add);
        listing.end();
      } else {
        list.getChangesList()
            .forEach(change -> new TimedChangeOutput(change).printDetails(session));
      }
      if (list.getUnreachableGroupsCount() > 0) {
        throw new CommandFailure(
            ExitCode.UNREACHABLE,
            "the list is incomplete, because these placement groups are unreachable: "
                + list.getUnreachableGroupsList());
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "confirm",
      description = "Keeps the new records of a timed change, and ends it.",
      footer = {
        "",
        "A temporary change becomes permanent, and a lowered TTL is restored at once.",
        "",
        "Example:",
        "  swarmctl change confirm example.org 3fa2c1d0"
      })
  static final class Confirm extends EndCommand {
    @Override
    EndTimedChangeRequest.Builder request() {
      return EndTimedChangeRequest.newBuilder().setAction(Action.CONFIRM);
    }
  }

  @Command(
      name = "cancel",
      description = "Drops a scheduled change, or reverts a temporary one now.",
      footer = {
        "",
        "All steps that the change has made are reverted, including a lowered TTL. While the TTL is"
            + " still lowered after a switch, this command also reverts the switch.",
        "",
        "Example:",
        "  swarmctl change cancel example.org 3fa2c1d0"
      })
  static final class Cancel extends EndCommand {
    @Override
    EndTimedChangeRequest.Builder request() {
      return EndTimedChangeRequest.newBuilder().setAction(Action.CANCEL);
    }
  }

  @Command(
      name = "extend",
      description = "Postpones the revert of a temporary change.",
      footer = {"", "Example:", "  swarmctl change extend example.org 3fa2c1d0 --by 2h"})
  static final class Extend extends EndCommand {
    @Option(
        names = "--by",
        required = true,
        paramLabel = "DURATION",
        converter = DurationConverter.WithUnit.class,
        description = "Period to add, such as 30m or 7d.")
    private Duration period = Duration.ZERO;

    @Override
    EndTimedChangeRequest.Builder request() {
      return EndTimedChangeRequest.newBuilder()
          .setAction(Action.EXTEND)
          .setExtendSeconds(Math.toIntExact(period.toSeconds()));
    }
  }

  abstract static class EndCommand extends SwarmCommand {
    @Mixin private final ZoneArgument zone = new ZoneArgument();
    @Mixin private final EditOptions edit = new EditOptions();

    @Parameters(index = "1", paramLabel = "ID", description = "ID from swarmctl change list.")
    private String id = "";

    /// Returns the request without the zone, the ID and the changeset.
    abstract EndTimedChangeRequest.Builder request();

    @Override
    protected final ExitCode run(CommandSession session) throws InterruptedException {
      var request = request().setOrigin(zone.id()).setId(id);
      var changeset = new ChangesetCall(edit.changeset(zone.id()).build(), edit.level());
      var exitCode = new EditRunner(session, edit, "").run(new EndCall(request.build(), changeset));
      if (exitCode == ExitCode.DONE && !edit.dryRun() && request.getAction() != Action.EXTEND) {
        session.print(
            "if the zone is in Git, check its file with swarmctl diff, because apply no longer leaves these records alone");
      }
      return exitCode;
    }
  }

  private record EndCall(EndTimedChangeRequest request, ChangesetCall edit)
      implements WrappingCall {
    @Override
    public BlockingClientCall<?, EditProgress> send(
        AdminBlockingV2Stub admin, long createdMillis, Duration liveWait) {
      return admin.endTimedChange(
          request.toBuilder().setEdit(edit.request(createdMillis, liveWait)).build());
    }

    @Override
    public ZoneChangePlan plan(CommandSession session) throws InterruptedException {
      var preview = request.toBuilder().setEdit(edit.request(0, Duration.ZERO)).build();
      return ZoneChangePlan.show(
          session, session.cluster().stream(admin -> admin.planTimedChangeEnd(preview)));
    }
  }
}
