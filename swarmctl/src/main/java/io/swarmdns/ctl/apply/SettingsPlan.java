package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.yaml.SettingsFiles;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.DeclaredSecret;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Previews and applies settings files. The node validates them, and decides the order of the
/// changes.
public final class SettingsPlan {
  /// The node replies only after all changes, which can include comparisons of large zones.
  private static final Duration COMMIT_TIMEOUT = Duration.ofHours(1);

  private static final int ERRORS_SHOWN_MAX = 20;

  private final CommandSession session;
  private final SettingsFiles files;
  private final ApplySettingsRequest.Builder request;

  private final List<String> problems = new ArrayList<>();
  private ApplySettingsReply plan = ApplySettingsReply.getDefaultInstance();
  private int unresolved;

  /// Reads the files and their secrets.
  ///
  /// @param request has the options of the command
  public SettingsPlan(
      CommandSession session,
      List<Path> paths,
      SecretsOption secrets,
      ApplySettingsRequest.Builder request)
      throws IOException {
    this.session = session;
    this.request = request;
    files = new SettingsFiles(paths);
    var all = files.declarations();
    for (int i = 0; i < all.getKeysCount(); i++) {
      if (all.getKeys(i).hasSecret()) {
        resolve(secrets, all.getKeysBuilder(i).getSecretBuilder(), "keys", i);
      }
    }
    for (int i = 0; i < all.getApiKeysCount(); i++) {
      if (all.getApiKeys(i).hasSecret()) {
        resolve(secrets, all.getApiKeysBuilder(i).getSecretBuilder(), "api_keys", i);
      }
    }
    request.setSettings(all);
    if (request.getPruneScope()) {
      request.addAllPrune(files.lists());
    }
  }

  /// Returns the settings that will exist when the zone files of these zones are imported.
  public PlannedSettings planned(Set<String> zoneFiles, List<Setting> shared) {
    return new PlannedSettings(request.build(), zoneFiles, shared);
  }

  /// Returns the shared settings that the files add or change. [#preview] reports the errors.
  List<Setting> plannedShared() throws InterruptedException {
    var shared =
        request.clone().setDryRun(true).setWantsPlanned(true).clearPrune().clearPruneScope();
    shared.getSettingsBuilder().clearZones().clearManages().clearApiKeys().clearBackupRecipients();
    return call(session, shared.build()).getPlannedList();
  }

  private void resolve(SecretsOption secrets, DeclaredSecret.Builder secret, String list, int index)
      throws IOException {
    try {
      if (secrets.resolve(secret, session.context().environment())) {
        return;
      }
    } catch (IllegalArgumentException e) {
      throw CommandFailure.refused(files.at(list, index, String.valueOf(e.getMessage())));
    }
    if (!secret.getEnv().isEmpty() && !request.getSecretsOptional()) {
      throw CommandFailure.refused(
          files.at(list, index, "the environment variable " + secret.getEnv() + " is not set"));
    }
    unresolved++;
  }

  /// Validates the settings together with the zone files, and prints the changes.
  public void preview(List<ZoneFilePlan> zones) throws InterruptedException {
    for (var zone : zones) {
      var summary = zone.plan().summary();
      var file = request.addZoneFilesBuilder().setOrigin(summary.getOrigin());
      if (!zone.plan().changesNothing()) {
        file.mergeFrom(summary)
            .clearWarning()
            .clearWarnings()
            .clearDiagnostics()
            .clearToSerial()
            .clearEffects()
            .setDigest(zone.digest());
      }
      file.setIsSigned(summary.getIsSigned())
          .setOverlay(summary.getOverlay())
          .setPrivate(summary.getPrivate());
    }
    plan = call(session, request.clone().setDryRun(true).build());
    requireValid(plan, "nothing was changed");
    request.setExpectedState(plan.getState());
    new SettingsPreview(plan).print(session);
    if (unresolved > 0) {
      session.print(
          "secrets not compared, because --secrets or their variables are absent: " + unresolved);
    }
    if (plan.getSecretsIgnored()) {
      session.print("secrets not compared, because that requires the level owner");
    }
    reportUnpruned();
    session.warn(plan.getDiagnosticsList(), "");
  }

  /// This warning does not count for `--strict`, so that pipelines without `manages` keep working.
  private void reportUnpruned() {
    var all = plan.getUnprunedList();
    if (!all.isEmpty()) {
      int shown = Math.min(all.size(), ERRORS_SHOWN_MAX);
      session.note(
          "warning: without 'manages', pruning leaves %s%s; add 'manages: all' or 'manages: [ZONE, ...]' to a settings file"
              .formatted(
                  String.join(", ", all.subList(0, shown)), shown < all.size() ? " and more" : ""));
    }
  }

  /// Sends declarations to a node.
  public static ApplySettingsReply call(CommandSession session, ApplySettingsRequest request)
      throws InterruptedException {
    if (request.getSerializedSize() > SettingsFiles.REQUEST_BYTES_MAX) {
      throw CommandFailure.refused(
          "the settings and the names of the zone files exceed the limit of 4 MB; divide the zones among directories, and apply each separately");
    }
    return request.getDryRun()
        ? session.cluster().call(admin -> admin.applySettings(request))
        : session
            .cluster()
            .callOnce(admin -> admin.withDeadlineAfter(COMMIT_TIMEOUT).applySettings(request));
  }

  private void requireValid(ApplySettingsReply reply, String consequence) {
    if (reply.getErrorsCount() > 0) {
      throw new CommandFailure(
          ExitCode.REFUSED,
          Stream.concat(
                  reply.getErrorsList().stream()
                      .limit(ERRORS_SHOWN_MAX)
                      .map(
                          error -> files.at(error.getList(), error.getIndex(), error.getMessage())),
                  Stream.of(
                      "%s (errors in the settings: %d)"
                          .formatted(consequence, reply.getErrorsCount())))
              .toList());
    }
  }

  /// Whether `apply` keeps something for safety that the files omit, such as the privacy of a zone.
  public boolean hasDrift() {
    return plan.getZonesDiffer();
  }

  public boolean hasChanges() {
    return plan.getChangesCount() > 0;
  }

  /// Identifies the previewed changes.
  public String id() {
    return plan.getState();
  }

  /// Commits the changes. If zone files have changes, call this both before and after their import.
  public ExitCode commit() throws InterruptedException {
    var reply = call(session, request.build());
    requireValid(reply, "the remaining settings were not applied");
    request
        .setExpectedState(reply.getState())
        .getZoneFilesBuilderList()
        .forEach(file -> file.clearZoneIsNew().clearRecordsAdded().clearRecordsRemoved());
    reply.getResultWarningsList().stream().distinct().forEach(session::warn);
    session.terminal().out().flush();
    for (var failure : reply.getFailuresList()) {
      problems.add(failure.getSubject() + ": " + failure.getMessage());
      session.terminal().printMessage("swarmctl: " + Printable.of(problems.getLast()));
    }
    return reply.getFailuresCount() > 0
        ? ExitCode.REFUSED
        : reply.getNotLive() && request.getWait() == Wait.LIVE ? ExitCode.NOT_LIVE : ExitCode.DONE;
  }

  public void fields(JsonOutput json) {
    new SettingsPreview(plan).fields(json);
    json.field("unpruned", plan.getUnprunedList())
        .field("plan_id", id())
        .field("problems", problems);
  }
}
