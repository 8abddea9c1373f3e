package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.AdminCallFailure;
import io.swarmdns.ctl.connect.DiagnosticList;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs one edit and reports its progress and outcome. Text output is the diff, the result and the
/// command that undoes the edit, in this order. JSON output is one object at the end.
public final class EditRunner implements EditSubmitter.Listener {
  private static final int REPORTED_RETRIES_MAX = 3;

  private final CommandSession session;
  private final EditOptions options;
  private final String file;
  private final CommitOutput commitOutput;
  private Optional<Committed> commit = Optional.empty();
  private boolean isDiffKnown;
  private boolean isProgressShown;
  private int retries;
  private final Set<TextProblem> warned = new HashSet<>();
  private boolean changedNothing;
  private int unappliedRRsets;
  private Refused.Kind refusal = Refused.Kind.KIND_UNSPECIFIED;
  private String bulkZone = "";
  private FollowUp followUp = FollowUp.NONE;
  private Optional<TimedChangeOutput> timedChange = Optional.empty();

  /// A further step of a command, which a dry run previews after the edit.
  @FunctionalInterface
  public interface FollowUp {
    FollowUp NONE = _ -> _ -> {};

    /// Prints the step as text, and returns the writer of its JSON fields.
    Consumer<JsonOutput> preview(PlanSummary edit) throws InterruptedException;
  }

  /// @param file the source file of the edit, for error locations; empty if there is none
  public EditRunner(CommandSession session, EditOptions options, String file) {
    this.session = session;
    this.options = options;
    this.file = file;
    commitOutput = new CommitOutput(session);
  }

  public EditRunner withFollowUp(FollowUp step) {
    followUp = step;
    return this;
  }

  /// Omits the diff, because the user has just confirmed it.
  public EditRunner afterConfirmation() {
    isDiffKnown = true;
    return this;
  }

  /// Suppresses the warnings that the preview of the edit has already printed.
  public EditRunner afterPreview(PlanSummary preview) {
    unappliedRRsets = preview.getUnappliedRrsets();
    warned.addAll(preview.getDiagnosticsList());
    return this;
  }

  /// Submits the edit and reports the result. With `--dry-run`, only prints a preview.
  public ExitCode run(EditCall call) throws InterruptedException {
    if (options.dryRun()) {
      return plan(call);
    }
    if (options.isStrict()) {
      var preview = call.plan(session.withoutText());
      afterPreview(preview.summary());
      var refused = preview.refused();
      // The preview of a retry can be rejected because the first attempt was applied.
      if (refused != null && !call.hasUserRequestId()) {
        return finish(new SubmissionResult.Rejected(refused), call.requestId());
      }
      options.enforceStrict(session);
    }
    var outcome = send(call);
    // In a zone's history, an undelete changes only the serial, so there is no diff to print.
    boolean undeletes =
        call instanceof ChangesetCall edit
            && edit.changeset().getZonesList().stream().anyMatch(ZoneEdit::getUndelete);
    var diff = EditDiff.NONE;
    if (!undeletes && outcome instanceof SubmissionResult.Done(Committed committed, var _)) {
      diff = EditDiff.fetch(session, committed);
    }
    if (!isDiffKnown) {
      diff.printLines(session);
    }
    diff.printWarnings(session);
    printResult();
    diff.printUndo(session);
    timedChange.ifPresent(change -> change.printCreated(session));
    return finish(outcome, call.requestId());
  }

  /// Runs a changeset that does not come from a file.
  public static ExitCode run(CommandSession session, EditOptions options, Changeset changeset)
      throws InterruptedException {
    return new EditRunner(session, options, "").run(new ChangesetCall(changeset, options.level()));
  }

  /// Reports the outcome of a single edit and returns the exit code. If the output format is JSON,
  /// the outcome is also printed as a JSON object.
  public ExitCode finish(SubmissionResult outcome, RequestId id) {
    session.printJson(json -> {
      fields(json, outcome, id);
      timedChange.ifPresent(change -> change.fields(json));
      if (unappliedRRsets > 0) {
        json.field("unapplied_rrsets", unappliedRRsets);
      }
    });
    return report(outcome, id);
  }

  /// Reports an edit that is not sent because a preparatory read has failed. If the edit would fail
  /// too, the report is that of the edit, because scripts parse the outcome.
  public ExitCode finishUnsent(EditCall call, CommandFailure ofRead) throws InterruptedException {
    if (ofRead.exitCode() == ExitCode.UNREACHABLE && !options.dryRun()) {
      var lines = ofRead.lines();
      boolean hasHeading = lines.size() > 1 && lines.getFirst().endsWith(":");
      var reasons = lines.stream().skip(hasHeading ? 1 : 0).map(String::strip).toList();
      return finish(new SubmissionResult.NotSent(reasons), call.requestId());
    }
    var refused =
        ofRead.exitCode() == ExitCode.REFUSED ? call.plan(session.withoutText()).refused() : null;
    if (refused == null) {
      throw new CommandFailure(
          ofRead.exitCode(),
          Stream.concat(ofRead.lines().stream(), Stream.of("nothing was changed")).toList());
    }
    return finish(new SubmissionResult.Rejected(refused), call.requestId());
  }

  /// Reports an oversized change with the same rejection that a node would send.
  public ExitCode refuseAsTooLarge(Changeset changeset, String message, String advice) {
    var refused =
        Refused.newBuilder()
            .setKind(Refused.Kind.TOO_LARGE)
            .addProblems(TextProblem.newBuilder().setMessage(message).setAdvice(advice));
    return finish(
        new SubmissionResult.Rejected(refused.build()), EditCall.idOf(changeset.getRequestId()));
  }

  private ExitCode plan(EditCall call) throws InterruptedException {
    var plan = call.plan(session);
    changedNothing = plan.changesNothing();
    unappliedRRsets = plan.summary().getUnappliedRrsets();
    Optional.ofNullable(plan.refused()).ifPresent(refused -> refusal = refused.getKind());
    var further = (plan.refused() == null ? followUp : FollowUp.NONE).preview(plan.summary());
    session.printJson(json -> {
      plan.fields(json);
      further.accept(json);
    });
    plan.printRefusal(session, file);
    options.enforceStrict(session);
    return plan.exitCode();
  }

  /// Submits the edit, and prints the result if the edit is committed.
  public SubmissionResult submit(EditCall call) throws InterruptedException {
    var outcome = send(call);
    printResult();
    return outcome;
  }

  private SubmissionResult send(EditCall call) throws InterruptedException {
    if (options.dryRun()) {
      throw new IllegalStateException("an edit must not be submitted in a dry run");
    }
    try {
      var outcome = EditSubmitter.submit(session.cluster(), call, this);
      endProgress();
      if (outcome instanceof SubmissionResult.Done(_, var live)) {
        live.ifPresent(this::addNodes);
      }
      return outcome;
    } catch (CommandFailure e) {
      endProgress();
      printResult(); // The failure may concern only the wait after the commit.
      throw e;
    }
  }

  /// Returns the outcome of one edit of a bulk operation. If the batch result is a commit or a
  /// permanent rejection, that result is the outcome. Otherwise the edit is submitted again as an
  /// individual call.
  ///
  /// @param zone the zone name to include in messages
  public SubmissionResult submit(EditCall call, String zone, Optional<BatchResult> ofBatch)
      throws InterruptedException {
    bulkZone = zone;
    var messages = ofBatch.map(BatchResult::getProgressList).orElse(List.of());
    for (var message : messages) {
      var findings = new ArrayList<>(message.getImporting().getDiagnosticsList());
      if (!(call instanceof ChangesetCall)) { // The preview of an import has shown these warnings.
        findings.removeAll(message.getImporting().getWarningsList());
      }
      warnOnce(findings, "");
    }
    for (var message : messages) {
      if (message.hasCommitted()) {
        var live =
            Optional.of(messages.getLast())
                .filter(EditProgress::hasLive)
                .map(EditProgress::getLive);
        commit = Optional.of(message.getCommitted());
        live.ifPresent(this::addNodes);
        printResult();
        return new SubmissionResult.Done(message.getCommitted(), live);
      }
      var refused = message.getRefused();
      if (message.hasRefused()
          && !EditSubmitter.isTransient(refused)
          && refused.getKind() != Refused.Kind.EXPIRED) {
        return new SubmissionResult.Rejected(refused);
      }
    }
    var outcome = submit(call);
    // The individual call was not sent, but the earlier batch might have reached a node, so the
    // outcome is unknown.
    return outcome instanceof SubmissionResult.NotSent(var why)
        ? new SubmissionResult.Unknown(String.join("; ", why))
        : outcome;
  }

  @Override
  public void committed(Committed committed) {
    commit = Optional.of(committed);
    if (options.level() == Wait.LIVE) {
      showProgress("committed; waiting for the nodes");
    }
  }

  private void addNodes(LiveOutcome live) {
    live.getNodesList().forEach(commitOutput::add);
  }

  private void printResult() {
    commit.ifPresent(this::printResult);
  }

  private void printResult(Committed committed) {
    for (ZoneSerial zone : committed.getZonesList()) {
      commitOutput.printZone(zone);
      // Omit this hint in a bulk deletion: only a limited number of deleted zones are retained, so
      // later deletions can make this zone unrecoverable.
      if (zone.getRecoverable() && bulkZone.isEmpty()) {
        session.print(
            "to restore it: swarmctl zone undelete "
                + ShellCommand.word(Printable.of(zone.getOrigin())));
      }
    }
    changedNothing = committed.getZonesCount() == 0;
    if (changedNothing) {
      var result = unappliedRRsets > 0 ? " nothing was changed" : " no changes were needed";
      session.print((Printable.of(bulkZone) + result).strip());
      options.reportUnstoredComment(session);
    }
    if (committed.getRepeated()) {
      session.print("(an earlier request with the same ID had already applied this change)");
    }
    commitOutput.printNodes();
    if (bulkZone.isEmpty()) {
      session.terminal().flush();
    }
  }

  /// Returns the exit code of an import, which is not done if a part of its file was not applied.
  public ExitCode withUnapplied(ExitCode code) {
    if (unappliedRRsets == 0 || !code.isCommitted()) {
      return code;
    }
    printErrors(
        List.of(
            "the file's data for %s %s applied, because of timed changes or dynamic updates"
                .formatted(
                    Plural.of(unappliedRRsets, "RRset"),
                    options.dryRun() ? "would not be" : "was not")));
    return code.worst(ExitCode.DIFFERENT);
  }

  /// Whether the zone was already in the requested state.
  public boolean changedNothing() {
    return changedNothing;
  }

  public boolean isRefusedAs(Refused.Kind kind) {
    return refusal == kind;
  }

  @Override
  public void nodeStatus(NodeLive node) {
    commitOutput.add(node);
  }

  @Override
  public void importing(ImportProgress progress) {
    session.cluster().diagnostics().addFrom(progress);
    unappliedRRsets = Math.max(unappliedRRsets, progress.getUnappliedRrsets());
    warnOnce(progress.getDiagnosticsList(), file);
    showProgress(
        progress.getBytesToReplicate() > 0
            ? "replicated %,d of %,d bytes"
                .formatted(progress.getBytesReplicated(), progress.getBytesToReplicate())
            : "received %,d bytes, %s"
                .formatted(
                    progress.getBytesReceived(), Plural.of(progress.getRecords(), "record")));
  }

  private void warnOnce(List<TextProblem> findings, String source) {
    session.warn(findings.stream().filter(warned::add).toList(), source);
  }

  /// Shows a line on a terminal until the next call.
  private void showProgress(String line) {
    if (session.isJson() || !session.terminal().isTerminal()) {
      return;
    }
    isProgressShown = !line.isEmpty();
    session.terminal().out().flush();
    session.terminal().err().print("\r" + line + "\u001b[K\r");
    session.terminal().err().flush();
  }

  private void endProgress() {
    if (isProgressShown) {
      showProgress("");
    }
  }

  @Override
  public void timedChange(TimedChangeInfo change) {
    timedChange = Optional.of(new TimedChangeOutput(change));
  }

  @Override
  public void retrying(String why) {
    if (++retries <= REPORTED_RETRIES_MAX) {
      session.terminal().printMessage("swarmctl: " + why + "; retrying");
    }
  }

  /// Prints any errors of the outcome and returns the exit code.
  public ExitCode report(SubmissionResult outcome, RequestId id) {
    return switch (outcome) {
      case SubmissionResult.Done(_, var live) ->
          live.isEmpty() ? ExitCode.DONE : reportLive(live.get());
      case SubmissionResult.LiveUnknown(_, String why) -> {
        printErrors(
            List.of("the change is committed, but it is unknown which nodes serve it: " + why));
        yield ExitCode.NOT_LIVE;
      }
      case SubmissionResult.Rejected(Refused refused) -> {
        refusal = refused.getKind();
        printErrors(RefusalText.lines(refused, file));
        yield isNoLeader(refused) ? ExitCode.UNREACHABLE : ExitCode.REFUSED;
      }
      case SubmissionResult.Unknown(String why) -> {
        printErrors(
            !bulkZone.isEmpty()
                ? List.of(bulkZone + " may or may not have been changed: " + why)
                : List.of(
                    "the change may or may not have been applied: " + why,
                    "  repeat the command with --request-id "
                        + id
                        + "; the change is applied at most once"));
        yield ExitCode.UNREACHABLE;
      }
      case SubmissionResult.NotSent(List<String> why) -> {
        var rejection = why.stream().filter(AdminCallFailure::isIdentityRejection).findFirst();
        printErrors(
            List.of(
                rejection
                    .map(text -> text + "; nothing was changed")
                    .orElse(
                        "cannot reach the cluster; nothing was changed: "
                            + String.join("; ", why))));
        yield ExitCode.UNREACHABLE;
      }
    };
  }

  /// Returns whether the edit was rejected because there is no leader. The exit code then reports
  /// the cluster as unreachable, although a node responded.
  private static boolean isNoLeader(Refused refused) {
    return refused.getKind() == Refused.Kind.NO_LEADER;
  }

  private ExitCode reportLive(LiveOutcome live) {
    if (live.getAllLive()) {
      return ExitCode.DONE;
    }
    printErrors(List.of("the change is committed, but not every live node serves it yet"));
    return ExitCode.NOT_LIVE;
  }

  private void printErrors(List<String> lines) {
    session.terminal().out().flush();
    lines.forEach(line -> session.terminal().printMessage("swarmctl: " + line));
  }

  /// Writes the outcome as fields of a JSON object.
  public static void fields(JsonOutput json, SubmissionResult outcome, RequestId id) {
    switch (outcome) {
      case SubmissionResult.Done(Committed committed, var live) -> {
        json.field("outcome", "committed");
        fields(json, committed);
        live.ifPresent(nodes -> fields(json, nodes));
      }
      case SubmissionResult.LiveUnknown(Committed committed, String why) -> {
        json.field("outcome", "committed");
        fields(json, committed);
        json.field("all_live", null).field("reason", why);
      }
      case SubmissionResult.Rejected(Refused refused) -> fields(json, refused);
      case SubmissionResult.Unknown(String why) ->
          json.field("outcome", "unknown").field("reason", why);
      case SubmissionResult.NotSent(List<String> why) ->
          json.field("outcome", "not sent").field("reason", String.join("; ", why));
    }
    json.field("request_id", id.toString());
  }

  private static void fields(JsonOutput json, Committed committed) {
    json.field("index", committed.getIndex()).field("repeated", committed.getRepeated());
    json.array("zones");
    for (ZoneSerial zone : committed.getZonesList()) {
      json.object().field("origin", zone.getOrigin());
      json.field("serial", zone.getRemoved() ? null : Integer.toUnsignedLong(zone.getSerial()));
      json.field("removed", zone.getRemoved()).endObject();
    }
    json.endArray();
  }

  private static void fields(JsonOutput json, LiveOutcome live) {
    json.field("all_live", live.getAllLive()).array("nodes");
    for (NodeLive node : live.getNodesList()) {
      json.object().field("node", node.getNode()).field("live", node.getLive());
      json.field("reason", node.getReason().isEmpty() ? null : node.getReason()).endObject();
    }
    json.endArray();
  }

  /// Writes a rejection as fields of a JSON object.
  public static void fields(JsonOutput json, Refused refused) {
    json.field("outcome", "refused").field("kind", refused.getKind().name());
    json.field("origin", refused.getOrigin().isEmpty() ? null : refused.getOrigin());
    json.array("problems");
    refused.getProblemsList().forEach(problem -> DiagnosticList.write(json, problem));
    json.endArray();
  }
}
