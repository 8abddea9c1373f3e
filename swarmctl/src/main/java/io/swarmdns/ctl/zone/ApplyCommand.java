package io.swarmdns.ctl.zone;

import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.bulk.BatchRunner;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.convert.Conversion;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.convert.ZoneFileOptions;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.edit.RequestId;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.steer.ChangeTypesOption;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.ctl.zone.ZoneFileArguments.Selection;
import io.swarmdns.ctl.zone.ZoneFileArguments.Skipped;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.WholeImport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl apply`: previews the changes that zone files would make, and then imports the files.
@Command(
    name = "apply",
    description = "Creates or updates zones from zone files, after a preview and confirmation.",
    footer = {
      "",
      "Each file belongs to the zone that owns its SOA record; if the file does"
          + " not specify that name, it must be called NAME.zone. Directories are"
          + " searched recursively for files called NAME.zone, and there the"
          + " file name determines the zone. All other files are listed as skipped, except"
          + " hidden files. For the supported formats, see swarmctl zone import. A file"
          + " named NAME..VIEW.zone belongs to that view.",
      "",
      "A file named *.yaml, or steering.yaml in a directory, defines pools and steering policies"
          + " in the format of swarmctl steering export. They are committed before the zones."
          + " Pools and policies that no file mentions are kept, as are drains, and forced states that no file sets.",
      "",
      "If any file contains an error, nothing is committed. Otherwise each zone is"
          + " committed separately, and only if it has not changed since the preview. If the"
          + " command is interrupted, run it again to apply the remaining files.",
      "",
      "Examples:",
      "  swarmctl apply example.org.zone",
      "  swarmctl apply zones/ --dry-run",
      "  swarmctl apply zones/ --yes --wait live --comment \"autumn cleaning\"",
      "  swarmctl apply draft.txt --origin example.org"
    })
public final class ApplyCommand extends SwarmCommand {
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrivateOption privacy = new PrivateOption();

  @Mixin private YesOption yes = new YesOption();
  @Mixin private ZoneFileOptions fileOptions = new ZoneFileOptions();
  @Mixin private ChangeTypesOption changeTypes = new ChangeTypesOption();

  @Mixin private ViewOption view = new ViewOption();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR",
      description = "Zone files, or directories that contain them; - reads standard input.")
  private List<Path> paths = List.of();

  @Option(
      names = "--origin",
      paramLabel = "ZONE",
      description = "Zone name for a single FILE, regardless of the file's name.")
  private @Nullable String origin;

  @Option(
      names = "--suffix",
      paramLabel = "SUFFIX",
      defaultValue = ZoneFileArguments.SUFFIX,
      description =
          "File name suffix of zone files, like the setting zones.suffix. '*' also accepts names"
              + " such as db.example.org. Default: ${DEFAULT-VALUE}.")
  private String suffix = ZoneFileArguments.SUFFIX;

  /// The directory entries that are neither applied nor included.
  private List<Skipped> skipped = List.of();

  private SteeringFiles steering = SteeringFiles.NONE;

  @Override
  protected void checkArguments() {
    if (paths.size() > 1 && (origin != null || edit.ifSerial() != null)) {
      throw CommandFailure.usage("--origin and --if-serial require a single file");
    }
    if (suffix.isEmpty()) {
      throw CommandFailure.usage("--suffix must not be empty; use '*' for files without a suffix");
    }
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
    return new Selection(List.of(file), List.of(), List.of());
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
    if (view.isGiven() && !selection.steering().isEmpty()) {
      throw CommandFailure.usage(
          "--view does not apply to %s, which names its own zones; apply that file without --view"
              .formatted(selection.steering().getFirst()));
    }
    privacy.requireSupport(session);
    var catalogs = selection.files().size() > 1 ? producedCatalogs(session) : Set.<String>of();
    try (var converter = fileOptions.converter()) {
      var plans = new ArrayList<ZoneFilePlan>();
      var calls = new ArrayList<ZoneImportCall>();
      var zones = selection.files().stream().map(ZoneFile::zone).collect(Collectors.toSet());
      var omitted = new ArrayList<>(selection.skipped());
      var texts = new ArrayList<Map.Entry<ZoneFile, Conversion<ZoneFileUpload>>>();
      for (var file : selection.files()) {
        if (catalogs.contains(file.zone())) {
          omitted.add(new Skipped(file.path(), "the cluster maintains this catalog zone", false));
        } else {
          texts.add(Map.entry(file, converter.convert(file)));
        }
      }
      steering =
          SteeringFiles.plan(session, selection.steering(), converter.steering(), changeTypes);
      for (var each : texts) {
        var file = each.getKey();
        var text = each.getValue();
        var header =
            placement
                .applyTo(edit.header(file.zone(), file.name()))
                .setPrivate(privacy.isGiven())
                .setPlannedBase(
                    !ZoneOrigins.view(file.zone()).isEmpty()
                        && zones.contains(ZoneOrigins.origin(file.zone())))
                .addAllPlannedSteering(steering.plannedRecords(file.zone()))
                .build();
        var refused = text.report(session, file.zone(), file.name());
        if (refused.isEmpty()) {
          calls.add(new ZoneImportCall(header, text.content()));
        } else {
          var plan = new ZoneChangePlan(PlanSummary.getDefaultInstance(), refused.get(), List.of());
          plan.printRefusal(session, file.name());
          plans.add(new ZoneFilePlan(header, text.content(), plan));
        }
      }
      skipped = omitted.stream().filter(each -> !converter.isIncluded(each.path())).toList();
      plans.addAll(plans(session, calls));
      reportSkipped(session);
      return confirmAndCommit(session, plans);
    }
  }

  private static Set<String> producedCatalogs(CommandSession session) throws InterruptedException {
    return session
        .cluster()
        .call(admin -> {
          try {
            return admin
                .listCatalogs(ListCatalogsRequest.getDefaultInstance())
                .getCatalogsList()
                .stream()
                .filter(CatalogInfo::hasOffered)
                .map(CatalogInfo::getOrigin)
                .collect(Collectors.toSet());
          } catch (StatusException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
              return Set.of();
            }
            throw e;
          }
        });
  }

  private void reportSkipped(CommandSession session) {
    session.terminal().out().flush();
    for (var file : skipped) {
      var line = "skipped " + file.path() + ": " + file.reason();
      if (file.isZoneLost()) {
        session.warn(line);
      } else {
        session.terminal().err().println("swarmctl: " + Printable.of(line));
      }
    }
  }

  private ExitCode confirmAndCommit(CommandSession session, List<ZoneFilePlan> plans)
      throws InterruptedException {
    List<ZoneFilePlan> broken =
        plans.stream().filter(each -> each.plan().refused() != null).toList();
    List<ZoneFilePlan> wanted =
        plans.stream().filter(each -> !each.plan().changesNothing()).toList();
    if (!broken.isEmpty()) {
      return abort(session, plans, broken.size());
    }
    edit.enforceStrict(session);
    printSummary(
        session, plans, "%,d of %,d zones would change".formatted(wanted.size(), plans.size()));
    boolean isDone = edit.dryRun() || (wanted.isEmpty() && steering.changes().isEmpty());
    if (isDone || !session.confirmed(question(wanted.size()), yes)) {
      writeJson(session, plans, Map.of());
      return isDone ? ExitCode.DONE : ExitCode.FAILED;
    }
    steering.commit(session);
    return commit(session, plans, wanted);
  }

  /// Prints a summary, so that a few changed zones among thousands are not overlooked. The summary
  /// goes to standard error because scripts parse standard output.
  private static void printSummary(CommandSession session, List<ZoneFilePlan> plans, String sum) {
    if (plans.size() > 1 && !session.isJson()) {
      session.terminal().out().flush();
      session.terminal().err().println("swarmctl: " + sum);
    }
  }

  private static String question(int zones) {
    return zones <= 1 ? "Commit?" : "Commit the changes to " + zones + " zones?";
  }

  private static List<ZoneFilePlan> plans(CommandSession session, List<ZoneImportCall> calls)
      throws InterruptedException {
    var plans = new ArrayList<ZoneFilePlan>();
    BatchRunner.run(
        session,
        "planned",
        calls.size(),
        calls.iterator(),
        call -> item(session, call, BatchItem.Builder::setPlanImport),
        (call, result) -> {
          var name = call.text().name();
          var plan =
              result.isPresent()
                  ? ZoneChangePlan.show(session, call.text().withSourceLines(result.get()), name)
                  : call.plan(session);
          plan.printRefusal(session, name);
          plans.add(new ZoneFilePlan(call.header(), call.text(), plan));
          return true;
        });
    return plans;
  }

  private static BatchItem item(
      CommandSession session, ZoneImportCall call, BiConsumer<BatchItem.Builder, WholeImport> as) {
    var item = BatchItem.newBuilder();
    call.toBatchImport(session.cluster().timeout().dividedBy(2))
        .ifPresent(whole -> as.accept(item, whole));
    return item.build();
  }

  private ExitCode abort(CommandSession session, List<ZoneFilePlan> plans, int broken) {
    writeJson(session, plans, Map.of());
    String of =
        plans.size() == 1 ? "" : " (%d of %d files were rejected)".formatted(broken, plans.size());
    throw new CommandFailure(ExitCode.REFUSED, "nothing was changed" + of);
  }

  /// Commits the planned imports and returns the most severe exit code. Stops early if the cluster
  /// is unreachable or out of memory or disk space.
  private ExitCode commit(
      CommandSession session, List<ZoneFilePlan> plans, List<ZoneFilePlan> wanted)
      throws InterruptedException {
    var results = new LinkedHashMap<String, Result>();
    for (var phase :
        wanted.stream()
            .collect(Collectors.groupingBy(Phase::of, TreeMap::new, Collectors.toList()))
            .values()) {
      if (results.values().stream().allMatch(Result::allowsMore)) {
        commitPhase(session, phase, wanted.size(), results);
      }
    }
    writeJson(session, plans, results);
    long made = results.values().stream().filter(result -> result.code().isCommitted()).count();
    printSummary(session, plans, BulkReport.summary("committed", made, wanted.size() - made));
    return results.values().stream().map(Result::code).reduce(ExitCode.DONE, ExitCode::worst);
  }

  /// The order of the imports. A change of a base zone raises the serials of its overlays, which
  /// would invalidate their previews. A new overlay needs its base zone.
  private enum Phase {
    BEFORE_BASE,
    OTHER,
    AFTER_BASE;

    static Phase of(ZoneFilePlan file) {
      if (!file.header().getPlannedBase()) {
        return OTHER;
      }
      return file.plan().summary().getZoneIsNew() ? AFTER_BASE : BEFORE_BASE;
    }
  }

  private void commitPhase(
      CommandSession session, List<ZoneFilePlan> phase, int total, Map<String, Result> results)
      throws InterruptedException {
    var plans = phase.iterator();
    BatchRunner.run(
        session,
        "committed",
        phase.size(),
        phase.stream().map(ZoneFilePlan::toImport).iterator(),
        call -> item(session, call, BatchItem.Builder::setImport),
        (call, ofBatch) -> {
          var summary = plans.next().plan().summary();
          var report = new EditRunner(session, edit, call.text().name());
          var outcome =
              total == 1
                  ? report.submit(call)
                  : report.submit(
                      call, summary.getOrigin(), ofBatch.map(call.text()::withSourceLines));
          var code = report.report(outcome, call.requestId());
          var result = new Result(call.requestId(), outcome, code);
          results.put(call.header().getOrigin(), result);
          if (code == ExitCode.DONE && !summary.getZoneIsNew()) {
            session.terminal().out().flush();
            session
                .terminal()
                .err()
                .printf(
                    "to undo: swarmctl zone rollback %s %d%n",
                    Printable.of(summary.getOrigin()),
                    Integer.toUnsignedLong(summary.getFromSerial()));
          }
          return result.allowsMore();
        });
  }

  private record Result(RequestId request, SubmissionResult outcome, ExitCode code) {
    boolean allowsMore() {
      return code != ExitCode.UNREACHABLE && !outcome.isOutOfCapacity();
    }
  }

  /// @param results the result of each attempted import, by zone
  private void writeJson(
      CommandSession session, List<ZoneFilePlan> plans, Map<String, Result> results) {
    if (!session.isJson()) {
      return;
    }
    var json = session.json().object().array("zones");

    for (ZoneFilePlan plan : plans) {
      json.object().field("file", plan.text().name());
      json.object("plan");
      plan.plan().fields(json);
      json.endObject();
      Optional.ofNullable(results.get(plan.header().getOrigin()))
          .ifPresent(result -> result(json, result));
      json.endObject();
    }
    json.endArray();
    steering.fields(json);
    if (!skipped.isEmpty()) {
      json.array("skipped");
      for (var file : skipped) {
        json.object().field("file", file.path().toString()).field("reason", file.reason());
        json.endObject();
      }
      json.endArray();
    }
    json.endObject().end();
  }

  private static void result(JsonOutput json, Result result) {
    json.object("result");
    EditRunner.fields(json, result.outcome(), result.request());
    json.endObject();
  }
}
