package io.swarmdns.ctl.settings;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.DeclaredSecret;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Wait;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
  private final Map<String, Boolean> privacy = new HashMap<>();
  private final Map<String, List<String>> steeringRecords = new HashMap<>();
  private final Set<String> views;
  private final Set<String> secondaryZones = new HashSet<>();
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
    views =
        all.getViewsList().stream()
            .map(view -> view.getName().toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    all.getZonesList().stream()
        .filter(DeclaredZone::hasPrivate)
        .forEach(zone -> privacy.put(canonical(zone.getName()), zone.getPrivate()));
    all.getZonesList().stream()
        .filter(DeclaredZone::hasPrimaries)
        .forEach(zone -> secondaryZones.add(canonical(zone.getName())));
    all.getPoolsList()
        .forEach(
            each -> recordsOf(each.getPool().getZone()).add("POOL " + each.getPool().getName()));
    all.getPoliciesList()
        .forEach(each ->
            recordsOf(each.getPolicy().getZone()).add("STEER " + each.getPolicy().getName()));
  }

  /// The node reports an invalid name, with its position.
  private static String canonical(String zone) {
    try {
      return zone.isEmpty() ? "" : OwnerText.zone(zone).toString();
    } catch (TextRefused _) {
      return zone;
    }
  }

  private List<String> recordsOf(String zone) {
    return steeringRecords.computeIfAbsent(canonical(zone), _ -> new ArrayList<>());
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

  /// Requests the deletion of undeclared objects, of the kinds that the files list.
  public void prune() {
    request.addAllPrune(files.lists());
  }

  /// Adds the settings that will exist before a zone is imported.
  public void prepare(ImportHeader.Builder header) {
    var zone = canonical(header.getOrigin());
    var origin = ZoneOrigins.origin(zone);
    Optional.ofNullable(privacy.get(zone))
        .ifPresent(isPrivate -> header.setPlannedPrivate(isPrivate).setPrivate(isPrivate));
    header
        .setOmitsUpdates(true)
        .addAllPlannedSteering(recordsOf(""))
        .addAllPlannedSteering(steeringRecords.getOrDefault(zone, List.of()));
    if (!origin.equals(zone)) {
      header
          .setPlannedView(views.contains(ZoneOrigins.view(zone)))
          .setPlannedBase(header.getPlannedBase() || secondaryZones.contains(origin))
          .addAllPlannedSteering(recordsOf(origin));
    }
  }

  /// Validates the settings together with the zone files, and prints the changes.
  public void preview(List<ZoneFilePlan> zones) throws InterruptedException {
    for (var zone : zones) {
      var summary = zone.plan().summary();
      var file = request.addZoneFilesBuilder().setOrigin(summary.getOrigin());
      if (!zone.plan().changesNothing()) {
        file.mergeFrom(summary).clearWarning().clearWarnings().clearToSerial().clearEffects();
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
    plan.getWarningsList().forEach(session::warn);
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

  /// Whether a zone is private or signed although the files do not say so. `apply` keeps that
  /// state.
  public boolean hasUndeclaredState() {
    return plan.getZonesDiffer();
  }

  public boolean hasChanges() {
    return plan.getChangesCount() > 0;
  }

  /// Identifies the previewed changes and the state on which they are based.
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
      session.terminal().err().println("swarmctl: " + Printable.of(problems.getLast()));
    }
    return reply.getFailuresCount() > 0
        ? ExitCode.REFUSED
        : reply.getNotLive() && request.getWait() == Wait.LIVE ? ExitCode.NOT_LIVE : ExitCode.DONE;
  }

  public void fields(JsonOutput json) {
    new SettingsPreview(plan).fields(json);
    json.field("plan_id", id()).field("problems", problems);
  }
}
