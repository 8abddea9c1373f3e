package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.command.Confirmation;
import io.swarmdns.ctl.command.Session;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditReport;
import io.swarmdns.ctl.edit.Plan;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.outcome.Failure;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.Changeset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An edit for each of many zones, each made by itself.
public record ManyEdits(Session session, EditOptions options, Confirmation yes) {
  private static final int NAMED_MAX = 5;

  /// Asks, and makes them; with `--dry-run` tells what they would change.
  ///
  /// @param verb of the question
  /// @param edits of one zone each
  public ExitCode make(String verb, List<Changeset> edits) throws InterruptedException {
    if (options.ifSerial() != null || !options.requestId().isEmpty()) {
      throw Failure.usage("--if-serial and --request-id are for one zone");
    }
    var first =
        edits.stream().limit(NAMED_MAX).map(ManyEdits::zone).collect(Collectors.joining(" "));
    var question =
        "%s %,d zones: %s%s?"
            .formatted(verb, edits.size(), first, edits.size() > NAMED_MAX ? " and others" : "");
    if (!options.dryRun() && !session.confirmed(question, yes)) {
      return ExitCode.FAILED;
    }
    var tally = new Tally(session);
    var done = options.dryRun() ? "planned" : "done";
    Batches.run(
        session,
        done,
        edits.size(),
        edits.stream().map(edit -> new ChangesetCall(edit, options.level())).iterator(),
        this::item,
        (call, result) ->
            tally.add(
                zone(call.changeset()),
                () -> options.dryRun() ? plan(call, result) : commit(call, result)));
    return tally.end(done);
  }

  private static String zone(Changeset edit) {
    return edit.getZones(0).getOrigin();
  }

  private BatchItem item(ChangesetCall call) {
    var request =
        call.request(call.requestId().madeMillis(), session.swarm().timeout().dividedBy(2));
    var item = BatchItem.newBuilder();
    return (options.dryRun() ? item.setPlanEdit(request) : item.setEdit(request)).build();
  }

  private Tally.End plan(ChangesetCall call, Optional<BatchResult> result)
      throws InterruptedException {
    var plan = result.isPresent() ? Plan.show(session, result.get(), "") : call.plan(session);
    plan.complain(session, "");
    return new Tally.End(plan.refused() == null ? ExitCode.DONE : ExitCode.REFUSED, plan::fields);
  }

  private Tally.End commit(ChangesetCall call, Optional<BatchResult> result)
      throws InterruptedException {
    var report = new EditReport(session, options, "");
    var outcome = report.submit(call, zone(call.changeset()), result);
    return new Tally.End(
        report.conclude(outcome, call.requestId()),
        json -> EditReport.fields(json, outcome, call.requestId()),
        outcome.lacksRoom());
  }
}
