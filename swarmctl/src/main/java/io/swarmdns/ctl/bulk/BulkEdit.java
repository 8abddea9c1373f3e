package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditDiff;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.system.Plural;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Applies one independent edit to each of many zones.
public record BulkEdit(CommandSession session, EditOptions options, YesOption yes) {
  private static final int LISTED_ZONES_MAX = 5;

  /// Prompts for confirmation and submits the edits. With `--dry-run`, only prints previews.
  ///
  /// @param verb the first word of the prompt
  /// @param edits one changeset per zone
  public ExitCode run(String verb, List<Changeset> edits) throws InterruptedException {
    if (options.ifSerial() != null || !options.requestId().isEmpty()) {
      throw CommandFailure.usage("--if-serial and --request-id cannot be used with --zones");
    }
    if (options.isStrict() && !options.dryRun()) {
      previewAll(edits);
    }
    return confirmAndSubmit(verb, edits, Map.of());
  }

  /// Like [#run], but prints all previews before the prompt, and changes nothing if one of them is
  /// rejected.
  public ExitCode runWithPreview(String verb, List<Changeset> edits) throws InterruptedException {
    var previews = new HashMap<String, PlanSummary>();
    if (!options.dryRun()) {
      for (var edit : edits) {
        var plan = new ChangesetCall(edit, options.level()).plan(session);
        plan.throwIfRefused();
        if (plan.exitCode() != ExitCode.DONE) {
          throw CommandFailure.refused(
              zone(edit) + ": rejected by a change guard; no zone was changed");
        }
        previews.put(zone(edit), plan.summary());
      }
      options.enforceStrict(session);
    }
    return confirmAndSubmit(verb, edits, previews);
  }

  private ExitCode confirmAndSubmit(
      String verb, List<Changeset> edits, Map<String, PlanSummary> previews)
      throws InterruptedException {
    var first =
        edits.stream().limit(LISTED_ZONES_MAX).map(BulkEdit::zone).collect(Collectors.joining(" "));
    var question =
        "%s %s: %s%s?"
            .formatted(
                verb,
                Plural.of(edits.size(), "zone"),
                first,
                edits.size() > LISTED_ZONES_MAX ? " and others" : "");
    if (!options.dryRun() && !session.confirmed(question, yes)) {
      return ExitCode.FAILED;
    }
    var report = new BulkReport(session);
    var done = options.dryRun() ? "planned" : "done";
    BatchRunner.run(
        session,
        done,
        edits.size(),
        edits.stream().map(edit -> new ChangesetCall(edit, options.level())).iterator(),
        options.dryRun()
            ? this::planItem
            : call -> BatchItem.newBuilder().setEdit(request(call)).build(),
        (call, result) ->
            report.add(
                zone(call.changeset()),
                () -> options.dryRun() ? plan(call, result) : commit(call, result, previews)));
    var code = report.finish(done);
    if (options.dryRun()) {
      options.enforceStrict(session);
    }
    return code;
  }

  /// Enforces `--strict` for all zones before the first one is changed.
  private void previewAll(List<Changeset> edits) throws InterruptedException {
    var quiet = session.withoutText();
    BatchRunner.run(
        session,
        "checked",
        edits.size(),
        edits.stream().map(edit -> new ChangesetCall(edit, options.level())).iterator(),
        this::planItem,
        (call, result) -> {
          preview(quiet, call, result).throwIfRefused();
          return true;
        });
    options.enforceStrict(session);
  }

  private static String zone(Changeset edit) {
    return edit.getZones(0).getOrigin();
  }

  private EditRequest request(ChangesetCall call) {
    return call.request(call.requestId().createdMillis(), session.cluster().timeout().dividedBy(2));
  }

  private BatchItem planItem(ChangesetCall call) {
    return BatchItem.newBuilder().setPlanEdit(request(call)).build();
  }

  private static ZoneChangePlan preview(
      CommandSession session, ChangesetCall call, Optional<BatchResult> result)
      throws InterruptedException {
    return result.isPresent() ? ZoneChangePlan.show(session, result.get(), "") : call.plan(session);
  }

  private BulkReport.ZoneResult plan(ChangesetCall call, Optional<BatchResult> result)
      throws InterruptedException {
    var plan = preview(session, call, result);
    plan.printRefusal(session, "");
    return new BulkReport.ZoneResult(plan.exitCode(), plan::fields);
  }

  private BulkReport.ZoneResult commit(
      ChangesetCall call, Optional<BatchResult> result, Map<String, PlanSummary> previews)
      throws InterruptedException {
    var report = new EditRunner(session, options, "");
    Optional.ofNullable(previews.get(zone(call.changeset()))).ifPresent(report::afterPreview);
    var outcome = report.submit(call, zone(call.changeset()), result);
    if (!previews.isEmpty() && outcome instanceof SubmissionResult.Done done) {
      EditDiff.fetch(session, done.committed()).printUndo(session);
    }
    return new BulkReport.ZoneResult(
        report.report(outcome, call.requestId()),
        json -> EditRunner.fields(json, outcome, call.requestId()),
        outcome.isOutOfCapacity());
  }
}
