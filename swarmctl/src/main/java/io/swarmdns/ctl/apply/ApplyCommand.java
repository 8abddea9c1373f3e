package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.bulk.BatchRunner;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.edit.RequestId;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.yaml.YamlWriter;
import io.swarmdns.ctl.zone.ZoneFileArguments;
import io.swarmdns.ctl.zone.ZoneFileArguments.Selection;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl apply`: previews the changes that files would make, and then commits them.
@Command(
    name = "apply",
    description = "Applies zone files and settings files, after a preview and confirmation.",
    footer = {
      "",
      "Use this command for a directory. For one zone from a file, prefer swarmctl zone import.",
      "",
      "Each file belongs to the zone that owns its SOA record; if the file does"
          + " not specify that name, it must be called NAME.zone. Directories are"
          + " searched recursively for files called NAME.zone, and there the"
          + " file name determines the zone. All other files are listed as skipped, except"
          + " hidden files. For the supported formats, see swarmctl zone import. A file"
          + " named NAME..VIEW.zone belongs to that view.",
      "",
      "A YAML or JSON file with the key 'version: swarmdns/1' declares settings, such as keys, views and grants, in the format of swarmctl export; see docs/gitops.md.",
      "",
      "Any other *.yaml argument, or steering.yaml in a directory, defines pools and steering policies"
          + " in the format of swarmctl steering export. They are committed before the zones."
          + " Pools and policies that no file mentions are kept, as are drains, and forced states that no file sets.",
      "",
      "If any file contains an error, or a guard would refuse it, nothing is committed. Otherwise each zone is"
          + " committed separately, and only with the changes of its preview. If the"
          + " command is interrupted, run it again to apply the remaining files.",
      "",
      "Examples:",
      "  swarmctl apply zones/",
      "  swarmctl apply dns/ --secrets secrets/ --prune --yes",
      "  swarmctl apply zones/ --yes --wait live --comment \"autumn cleaning\""
    })
public final class ApplyCommand extends PreviewCommand {
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrivateOption privacy = new PrivateOption();

  @Mixin private YesOption yes = new YesOption();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR",
      description =
          "Zone files, settings files, or directories that contain them; - reads standard input.")
  private List<Path> paths = List.of();

  @Option(
      names = "--origin",
      paramLabel = "ZONE",
      description = "Zone name for a single FILE, regardless of the file's name.")
  private @Nullable String origin;

  @Option(
      names = "--prune",
      description =
          "Delete the undeclared objects in the scope of 'manages'. Without that key, only the kinds in the settings files are pruned. Zones, DNSSEC keys and backup recipients are never deleted.")
  private boolean prune;

  @Option(
      names = "--if-plan",
      paramLabel = "ID",
      description = "Apply only if the preview has this plan ID from swarmctl diff.")
  private @Nullable String planId;

  @Override
  protected void checkArguments() {
    if (paths.size() > 1 && (origin != null || edit.ifSerial() != null)) {
      throw CommandFailure.usage("--origin and --if-serial require a single file");
    }
    super.checkArguments();
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    String zone = origin == null ? null : view.zone(origin);
    if (!paths.equals(List.of(Path.of(StandardInput.ARGUMENT)))) {
      return apply(
          session,
          zone == null
              ? ZoneFileArguments.of(paths, suffix, view)
              : only(ZoneFileArguments.of(paths.getFirst(), zone, view)));
    }
    try (var input = StandardInput.read()) {
      return apply(session, only(ZoneFileArguments.of(input, zone, view)));
    }
  }

  private static Selection only(ZoneFile file) {
    return new Selection(List.of(file), List.of(), List.of(), List.of());
  }

  private ExitCode apply(CommandSession session, Selection selection)
      throws InterruptedException, IOException {
    if (selection.files().isEmpty() && (edit.ifSerial() != null || !edit.requestId().isEmpty())) {
      throw CommandFailure.usage("--if-serial and --request-id apply only to zone files");
    }
    if (selection.files().size() > 1 && !edit.requestId().isEmpty()) {
      throw CommandFailure.usage(
          "--request-id identifies the change of one zone; specify only that zone's file");
    }
    if (selection.settings().isEmpty() && (prune || planId != null || secrets.isGiven())) {
      throw CommandFailure.usage(
          "--prune, --secrets and --if-plan require a YAML file with the line 'version: "
              + YamlWriter.VERSION
              + "'");
    }
    if ((privacy.isGiven() || privacy.setup().getPublic()) && !selection.settings().isEmpty()) {
      throw CommandFailure.usage(
          "--%s does not apply to settings files; declare 'private: %s' for each zone"
              .formatted(privacy.isGiven() ? "private" : "public", privacy.isGiven()));
    }
    return previewAndFinish(session, selection);
  }

  @Override
  ImportHeader.Builder header(ZoneFile file) {
    return placement
        .applyTo(edit.header(file.zone(), file.name()))
        .setPrivate(privacy.isGiven())
        .setSetup(privacy.setup());
  }

  @Override
  ApplySettingsRequest.Builder settingsRequest() {
    var request =
        ApplySettingsRequest.newBuilder()
            .setWait(edit.level())
            .setComment(edit.comment())
            .addAllOverride(edit.overrides());
    var placed = placement.applyTo(ImportHeader.newBuilder());
    return placed.hasGroup() ? request.setGroup(placed.getGroup()) : request;
  }

  @Override
  boolean prunes() {
    return prune;
  }

  @Override
  ExitCode finish(CommandSession session) throws InterruptedException {
    edit.enforceStrict(session);
    var order = new ImportOrder(changedZones());
    order.reportCycles(session);
    boolean differs = summarize(session);
    if (differs && planId != null && !settings.orElseThrow().id().equals(planId)) {
      throw CommandFailure.refused(
          "the cluster, the files or --prune have changed since plan "
              + planId
              + "; nothing was changed");
    }
    var forecast = new ZoneForecast(plans);
    var refusal = refusal();
    if (refusal.isPresent()) {
      writeJson(session, (_, _) -> {});
      throw CommandFailure.refused(refusal.get() + "; nothing was changed");
    }
    var code =
        differs && !edit.dryRun() ? confirmAndCommit(session, order) : finishPreview(session);
    // The other changes are committed first, so that no client of dynamic updates can hold them up.
    var contradiction = forecast.contradictions();
    contradiction.ifPresent(session::note);
    if (changedZones().isEmpty() && settings.filter(SettingsPlan::hasChanges).isEmpty()) {
      edit.reportUnstoredComment(session);
    }
    return contradiction.isPresent() ? code.worst(ExitCode.DIFFERENT) : code;
  }

  private ExitCode finishPreview(CommandSession session) {
    writeJson(session, (_, _) -> {});
    return changedZones().stream()
        .map(file -> file.plan().exitCode())
        .reduce(ExitCode.DONE, ExitCode::worst);
  }

  private ExitCode confirmAndCommit(CommandSession session, ImportOrder order)
      throws InterruptedException {
    if (!session.confirmed(question(changedZones().size()), yes)) {
      writeJson(session, (_, _) -> {});
      return ExitCode.FAILED;
    }
    if (!yes.given()) {
      requireCurrent(session);
    }
    var results = new LinkedHashMap<String, Result>();
    var code =
        settings.isPresent()
            ? commitWithSettings(session, settings.get(), order, results)
            : commitZones(session, order, results);
    writeJson(
        session,
        (zone, json) ->
            Optional.ofNullable(results.get(zone)).ifPresent(result -> result(json, result)));
    return code;
  }

  /// Repeats the checks after a prompt, which may have waited for a long time.
  private void requireCurrent(CommandSession session) throws InterruptedException {
    if (settings.isPresent()) {
      new ZoneForecast(plans).requireCurrent(session);
    }
    judge(session);
    var refusal = refusal();
    if (refusal.isPresent()) {
      throw CommandFailure.refused(refusal.get() + " now; nothing was changed");
    }
  }

  private Optional<String> refusal() {
    // A single import changes nothing if it fails, and the node's refusal has more details.
    return new ZoneForecast(plans)
        .refusals()
        .filter(_ -> settings.isPresent() || changedZones().size() + steering.changes().size() > 1);
  }

  /// Some settings must precede the zones, and others are safe only after them.
  private ExitCode commitWithSettings(
      CommandSession session, SettingsPlan plan, ImportOrder order, Map<String, Result> results)
      throws InterruptedException {
    // A new zone may be reserved until the second commit.
    boolean affectsSettings =
        plan.hasChanges()
            || changedZones().stream().anyMatch(file -> file.plan().summary().getZoneIsNew());
    var code = plan.commit();
    if (code.isCommitted()) {
      code = code.worst(commitZones(session, order, results));
    }
    if (code.isCommitted() && !results.isEmpty() && affectsSettings) {
      code = code.worst(plan.commit());
    }
    if (code.isCommitted() ? plan.hasChanges() : affectsSettings) {
      session.print(
          code.isCommitted()
              ? "settings: committed"
              : "settings: possibly incomplete; correct the errors and repeat the command");
    }
    return code;
  }

  private static String question(int zones) {
    return zones <= 1 ? "Commit?" : "Commit the changes to " + zones + " zones?";
  }

  /// Commits the planned imports and returns the most severe exit code. Stops early if the cluster
  /// is unreachable or out of memory or disk space.
  private ExitCode commitZones(
      CommandSession session, ImportOrder order, Map<String, Result> results)
      throws InterruptedException {
    steering.commit(session);
    var wanted = changedZones();
    for (var phase : order.steps()) {
      if (results.values().stream().allMatch(Result::allowsMore)) {
        commitPhase(session, order, readyImports(session, order, phase), wanted.size(), results);
      }
    }

    long made = results.values().stream().filter(result -> result.code().isCommitted()).count();
    printSummary(session, BulkReport.summary("committed", made, wanted.size() - made));
    return results.values().stream().map(Result::code).reduce(ExitCode.DONE, ExitCode::worst);
  }

  /// Omits and reports the imports that depend on a failed one.
  private static List<ZoneFilePlan> readyImports(
      CommandSession session, ImportOrder order, List<ZoneFilePlan> phase) {
    var ready = new ArrayList<ZoneFilePlan>();
    for (var file : phase) {
      var obstacle = order.obstacle(file);
      if (obstacle.isPresent()) {
        session.warn(obstacle.get());
        order.recordFailure(file);
      } else {
        ready.add(file);
      }
    }
    return ready;
  }

  private void commitPhase(
      CommandSession session,
      ImportOrder order,
      List<ZoneFilePlan> phase,
      int total,
      Map<String, Result> results)
      throws InterruptedException {
    var plans = phase.iterator();
    BatchRunner.run(
        session,
        "committed",
        phase.size(),
        phase.stream()
            .map(
                file -> order.hasFailure() ? file.toTolerantImport() : wholePlan.judgedImport(file))
            .iterator(),
        call -> item(session, call, BatchItem.Builder::setImport),
        (call, ofBatch) -> {
          var file = plans.next();
          var summary = file.plan().summary();
          var report = new EditRunner(session, edit, call.text().name()).afterPreview(summary);
          var outcome =
              total == 1
                  ? report.submit(call)
                  : report.submit(
                      call, summary.getOrigin(), ofBatch.map(call.text()::withSourceLines));
          var code = report.report(outcome, call.requestId());
          var result = new Result(call.requestId(), outcome, code);
          results.put(call.header().getOrigin(), result);
          if (!code.isCommitted()) {
            order.recordFailure(file);
          }
          if (code == ExitCode.DONE
              && !summary.getZoneIsNew()
              && outcome instanceof SubmissionResult.Done(var committed, _)) {
            printUndo(session, summary.getOrigin(), committed);
          }
          return result.allowsMore();
        });
  }

  private static void printUndo(CommandSession session, String origin, Committed committed) {
    session.terminal().out().flush();
    for (var zone : committed.getZonesList()) {
      if (zone.getOrigin().equals(origin)) {
        session
            .terminal()
            .err()
            .printf(
                "to undo: swarmctl zone undo %s %d%n",
                ShellCommand.word(Printable.of(origin)), Integer.toUnsignedLong(zone.getSerial()));
      }
    }
  }

  private record Result(RequestId request, SubmissionResult outcome, ExitCode code) {
    boolean allowsMore() {
      return code != ExitCode.UNREACHABLE && !outcome.isOutOfCapacity();
    }
  }

  private static void result(JsonOutput json, Result result) {
    json.object("result");
    EditRunner.fields(json, result.outcome(), result.request());
    json.endObject();
  }
}
