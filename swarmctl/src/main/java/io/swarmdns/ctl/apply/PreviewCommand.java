package io.swarmdns.ctl.apply;

import io.swarmdns.convert.Conversion;
import io.swarmdns.ctl.bulk.BatchRunner;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.convert.ZoneFileConverter;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.convert.ZoneFileOptions;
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
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.ctl.zone.ClusterZoneDefaults;
import io.swarmdns.ctl.zone.ZoneFileArguments;
import io.swarmdns.ctl.zone.ZoneFileArguments.Selection;
import io.swarmdns.ctl.zone.ZoneFileArguments.Skipped;
import io.swarmdns.ctl.zone.ZoneNameChecks;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.WholeImport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The part that `swarmctl apply` and `swarmctl diff` share: reads zone files and settings files,
/// and prints the changes that they would make.
abstract class PreviewCommand extends SwarmCommand {
  @Mixin private ZoneFileOptions fileOptions = new ZoneFileOptions();
  @Mixin private ChangeTypesOption changeTypes = new ChangeTypesOption();
  @Mixin SecretsOption secrets = new SecretsOption();
  @Mixin ViewOption view = new ViewOption();

  @Option(
      names = "--suffix",
      paramLabel = "SUFFIX",
      defaultValue = ZoneFileArguments.SUFFIX,
      description =
          "File name suffix of zone files, like the setting zones.suffix. '*' also accepts names"
              + " such as db.example.org. Default: ${DEFAULT-VALUE}.")
  String suffix = ZoneFileArguments.SUFFIX;

  @Option(
      names = "--overwrite-dynamic",
      description = "Let the zone files replace the dynamic RRsets for which they have other data.")
  private boolean overwriteDynamic;

  final List<ZoneFilePlan> plans = new ArrayList<>();
  WholePlan wholePlan = new WholePlan(List.of(), List.of());
  SteeringFiles steering = SteeringFiles.NONE;
  Optional<SettingsPlan> settings = Optional.empty();

  /// The directory entries that are neither applied nor included.
  private List<Skipped> skipped = List.of();

  abstract ImportHeader.Builder header(ZoneFile file);

  abstract ApplySettingsRequest.Builder settingsRequest();

  abstract boolean prunes();

  /// Completes the command after a preview without errors.
  abstract ExitCode finish(CommandSession session) throws InterruptedException;

  @Override
  protected void checkArguments() {
    if (suffix.isEmpty()) {
      throw CommandFailure.usage("--suffix must not be empty; use '*' for files without a suffix");
    }
  }

  final ExitCode previewAndFinish(CommandSession session, Selection selection)
      throws InterruptedException, IOException {
    checkSelection(session, selection);
    // In a large cluster, parsing the YAML files takes as long as examining the zone files.
    var parsing = CompletableFuture.supplyAsync(() -> readSettings(session, selection));
    try (var converter = fileOptions.converter(new ClusterZoneDefaults(session)::nameServers)) {
      var texts = convert(session, selection, converter);
      try {
        settings = parsing.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
      steering =
          SteeringFiles.plan(
              session,
              settings.isPresent() ? List.of() : selection.steering(),
              converter.steering(),
              changeTypes);
      var shared =
          settings.isPresent() && !texts.isEmpty()
              ? settings.get().plannedShared()
              : steering.planned();
      planZones(session, texts, shared);
      wholePlan = new WholePlan(changedZones(), shared);
      judge(session);
      wholePlan.print(session);
      reportSkipped(session);
      long broken = plans.stream().filter(each -> each.plan().refused() != null).count();
      if (broken > 0) {
        reportOtherZones(session, selection);
        writeJson(session, (_, _) -> {});
        String of =
            plans.size() == 1
                ? ""
                : " (%d of %d files were rejected)".formatted(broken, plans.size());
        throw CommandFailure.refused("nothing was changed" + of);
      }
      if (settings.isPresent()) {
        settings.get().preview(plans);
      } else if (plans.stream().anyMatch(each -> each.plan().summary().getZoneIsNew())) {
        requireReadable(selection);
        new ZoneForecast(plans).reportPublicZones(session);
      }
      return finish(session);
    }
  }

  /// Completes the plans with the effects that the zones have together.
  final void judge(CommandSession session) throws InterruptedException {
    wholePlan.judge(session);
    plans.replaceAll(wholePlan::completed);
  }

  private void checkSelection(CommandSession session, Selection selection) throws IOException {
    var files = selection.yamlFiles();
    if (view.isGiven() && !files.isEmpty()) {
      throw CommandFailure.usage(
          "--view does not apply to %s, which names its own zones; apply that file without --view"
              .formatted(files.getFirst()));
    }
    // A skipped file could declare a zone private, or declare an object that pruning would delete.
    boolean needsAllSettings = prunes() || !selection.settings().isEmpty();
    if (needsAllSettings) {
      requireReadable(selection);
    }
    for (var file : selection.skipped()) {

      SettingsFiles.missingVersion(file.path())
          .ifPresent(advice -> {
            if (needsAllSettings) {
              throw CommandFailure.refused(
                  advice + "; add the line, or move the file out of the directory");
            }
            session.terminal().printMessage("swarmctl: " + Printable.of(advice));
          });
    }
  }

  private static void requireReadable(Selection selection) {
    for (var file : selection.skipped()) {
      if (SettingsFiles.isUnreadable(file.path())) {
        throw CommandFailure.refused(
            file.path()
                + " may contain settings, but cannot be read; check its permissions or link target");
      }
    }
  }

  private Optional<SettingsPlan> readSettings(CommandSession session, Selection selection) {
    if (selection.settings().isEmpty()) {
      return Optional.empty();
    }
    try {
      var request = settingsRequest().setChangeTypes(changeTypes.given()).setPruneScope(prunes());
      return Optional.of(new SettingsPlan(session, selection.yamlFiles(), secrets, request));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Map.Entry<ZoneFile, Conversion<ZoneFileUpload>>> convert(
      CommandSession session, Selection selection, ZoneFileConverter converter)
      throws InterruptedException, IOException {
    var catalogs = selection.files().size() > 1 ? producedCatalogs(session) : Set.<String>of();

    var omitted = new ArrayList<>(selection.skipped());
    var texts = new ArrayList<Map.Entry<ZoneFile, Conversion<ZoneFileUpload>>>();
    for (var file : selection.files()) {
      if (catalogs.contains(file.zone())) {
        omitted.add(new Skipped(file.path(), "the cluster maintains this catalog zone", false));
      } else {
        texts.add(Map.entry(file, converter.convert(file)));
      }
    }
    skipped = omitted.stream().filter(each -> !converter.isIncluded(each.path())).toList();
    return texts;
  }

  private void planZones(
      CommandSession session,
      List<Map.Entry<ZoneFile, Conversion<ZoneFileUpload>>> texts,
      List<Setting> shared)
      throws InterruptedException {
    var calls = new ArrayList<ZoneImportCall>();
    var zones = texts.stream().map(each -> each.getKey().zone()).collect(Collectors.toSet());
    var planned = settings.map(plan -> plan.planned(zones, shared));
    for (var each : texts) {
      var file = each.getKey();
      var text = each.getValue();
      var header =
          steering
              .addTo(header(file))
              .setStoredIgnore(true)
              .setInPlan(texts.size() > 1)
              .setOverwriteDynamic(overwriteDynamic)
              .setPlannedBase(
                  !ZoneOrigins.view(file.zone()).isEmpty()
                      && zones.contains(ZoneOrigins.origin(file.zone())));
      planned.ifPresent(it -> it.addTo(header));
      var refused = file.report(session, text);
      if (refused.isEmpty()) {
        calls.add(new ZoneImportCall(header.build(), text.content()));
      } else {
        var plan = new ZoneChangePlan(PlanSummary.getDefaultInstance(), refused.get(), List.of());
        plan.printRefusal(session, file.name());
        plans.add(new ZoneFilePlan(header.build(), text.content(), plan));
      }
    }

    requestPlans(session, calls);
  }

  private static Set<String> producedCatalogs(CommandSession session) throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    return session.cluster().call(admin -> admin.listCatalogs(request)).getCatalogsList().stream()
        .filter(CatalogInfo::hasOffered)
        .map(CatalogInfo::getOrigin)
        .collect(Collectors.toSet());
  }

  private void reportOtherZones(CommandSession session, Selection selection) {
    var rejected =
        plans.stream()
            .filter(each -> each.plan().refused() != null)
            .map(each -> each.header().getOrigin())
            .collect(Collectors.toSet());
    for (var file : selection.files()) {
      if (rejected.contains(file.zone())) {
        ZoneNameChecks.adviceForOtherZone(file)
            .ifPresent(
                advice -> session.terminal().printMessage("swarmctl: " + Printable.of(advice)));
      }
    }
  }

  private void reportSkipped(CommandSession session) {
    session.terminal().out().flush();
    for (var file : skipped) {
      var line = "skipped " + file.path() + ": " + file.reason();
      if (file.isZoneLost()) {
        session.warn(line);
      } else {
        session.terminal().printMessage("swarmctl: " + Printable.of(line));
      }
    }
  }

  private void requestPlans(CommandSession session, List<ZoneImportCall> calls)
      throws InterruptedException {

    BatchRunner.run(
        session,
        "planned",
        calls.size(),
        calls.iterator(),
        call -> item(session, call, BatchItem.Builder::setPlanImport),
        (call, result) -> {
          var name = call.text().name();
          // The preview of a whole cluster omits the unchanged zones.
          boolean isSilent =
              settings.isPresent()
                  && result.stream()
                      .flatMap(batch -> batch.getPlanList().stream())
                      .noneMatch(piece -> piece.hasLines() || piece.getSummary().getZoneIsNew());
          var plan =
              result.isPresent()
                  ? ZoneChangePlan.show(
                      isSilent ? session.withoutText() : session,
                      call.text().withSourceLines(result.get()),
                      name)
                  : call.plan(session);
          plan.printRefusal(session, name);
          plans.add(new ZoneFilePlan(call.header(), call.text(), plan));
          return true;
        });
  }

  static BatchItem item(
      CommandSession session, ZoneImportCall call, BiConsumer<BatchItem.Builder, WholeImport> as) {
    var item = BatchItem.newBuilder();
    call.toBatchImport(session.cluster().timeout().dividedBy(2))
        .ifPresent(whole -> as.accept(item, whole));
    return item.build();
  }

  final List<ZoneFilePlan> changedZones() {
    return plans.stream().filter(each -> !each.plan().changesNothing()).toList();
  }

  /// Prints the number of changed zones, and returns whether anything would change.
  final boolean summarize(CommandSession session) {
    int zones = changedZones().size();
    printSummary(session, "%,d of %,d zones would change".formatted(zones, plans.size()));
    boolean differs =
        zones > 0
            || !steering.changes().isEmpty()
            || settings.filter(SettingsPlan::hasChanges).isPresent();
    settings.ifPresent(plan -> session.print("plan ID: " + plan.id()));
    return differs;
  }

  /// Prints a summary, so that a few changed zones among thousands are not overlooked. The summary
  /// goes to standard error because scripts parse standard output.
  final void printSummary(CommandSession session, String sum) {
    if (plans.size() > 1 && !session.isJson()) {
      session.terminal().out().flush();
      session.terminal().printMessage("swarmctl: " + sum);
    }
  }

  /// @param result adds the result of a zone's import
  final void writeJson(CommandSession session, BiConsumer<String, JsonOutput> result) {
    if (!session.isJson()) {
      return;
    }
    var json = session.json().object().array("zones");
    for (ZoneFilePlan plan : plans) {
      json.object().field("file", plan.text().name());
      json.object("plan");
      plan.plan().fields(json);
      json.endObject();
      result.accept(plan.header().getOrigin(), json);
      json.endObject();
    }
    json.endArray();
    steering.fields(json);
    settings.ifPresent(plan -> plan.fields(json));
    if (!skipped.isEmpty()) {
      json.array("skipped");
      for (var file : skipped) {
        json.object().field("file", file.path().toString()).field("reason", file.reason());
        json.endObject();
      }
      json.endArray();
    }
    session.cluster().diagnostics().write(json);
    json.endObject().end();
  }
}
