package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.ChangeResult;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.EndTimedChangeRequest.Action;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedChangeList;
import io.swarmdns.proto.TimedChangeset;
import java.io.IOException;
import java.util.List;

/// Routes for scheduled and temporary changes. They have their own paths, so that an older node
/// rejects them instead of applying a change at once. A key that is limited to some names or types
/// cannot use them.
public final class TimedChangeRoutes {
  private TimedChangeRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.of(
                "POST timed-changes?dry_run&override 201",
                ZONES,
                "Creates a scheduled or temporary change of one zone",
                TimedChangeRoutes::create)
            .withRequestType(TimedChangeset.getDescriptor())
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "GET timed-changes",
                ZONES,
                "Lists the timed changes of all zones",
                call -> list(call, ""))
            .withReplyType(TimedChangeList.getDescriptor()),
        Route.of(
                "GET zones/{zone}/timed-changes",
                ZONES,
                "Lists the timed changes of a zone",
                call -> list(call, call.zone().toString()))
            .withReplyType(TimedChangeList.getDescriptor()),
        Route.of(
                "POST zones/{zone}/timed-changes/{id}/confirm?comment&dry_run&override",
                ZONES,
                "Keeps the new records of a timed change, and ends it",
                call -> end(call, Action.CONFIRM))
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/timed-changes/{id}/cancel?comment&dry_run&override",
                ZONES,
                "Drops a scheduled change, or reverts a temporary one now",
                call -> end(call, Action.CANCEL))
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/timed-changes/{id}/extend?seconds&comment&dry_run",
                ZONES,
                "Postpones the revert of a temporary change",
                call -> end(call, Action.EXTEND))
            .withReplyType(ChangeResult.getDescriptor()));
  }

  private static void create(ApiCall call) throws IOException, InterruptedException {
    call.requireKnownParameters();
    var body = TimedChangeset.newBuilder();
    AdminRoutes.read(call.readJson().object(), body);
    var changeset = body.getChangesetBuilder().addAllOverride(ChangeRoutes.overrides(call));
    changeset.getZonesList().forEach(edit -> call.requireZone(ApiNames.zone(edit.getOrigin())));
    changeset.getPreconditionsList().forEach(it -> call.requireZone(ApiNames.zone(it.getOrigin())));
    var edits = call.edits().withWarnings();
    call.reply(
        call.isDryRun()
            ? ApiEditSubmitter.plans(edits.plan(changeset, body.getTiming()))
            : ChangeRoutes.withRecordWarnings(
                call, changeset, edits.commit(changeset, body.getTiming())));
  }

  private static void list(ApiCall call, String origin) throws IOException {
    call.requireKnownParameters();
    var list = TimedChangeList.newBuilder();
    call.admin()
        .listTimedChanges(ListTimedChangesRequest.newBuilder().setOrigin(origin).build())
        .forEachRemaining(list::mergeFrom);
    call.reply(list.build());
  }

  private static void end(ApiCall call, Action action) throws IOException {
    call.requireKnownParameters();
    var end =
        EndTimedChangeRequest.newBuilder()
            .setOrigin(call.zone().toString())
            .setId(call.pathParameter("id"))
            .setAction(action);
    if (action == Action.EXTEND) {
      end.setExtendSeconds(seconds(call));
    }
    var changeset =
        Changeset.newBuilder()
            .setComment(call.parameter("comment"))
            .addAllOverride(ChangeRoutes.overrides(call));
    var edits = call.edits().withWarnings();
    call.reply(
        call.isDryRun()
            ? ApiEditSubmitter.plans(edits.plan(end, changeset))
            : edits.endTimedChange(end, changeset));
  }

  private static int seconds(ApiCall call) {
    var text = call.parameter("seconds");
    if (!text.matches("\\d{1,9}")) {
      throw new ApiException(400, "the parameter 'seconds' must give the period that is added");
    }
    return Integer.parseInt(text);
  }
}
