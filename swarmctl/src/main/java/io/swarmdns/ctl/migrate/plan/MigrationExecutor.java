package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.apply.SettingsPlan;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredKey;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Executes a [MigrationPlan]. An invalid declaration is skipped, unless it restricts access.
final class MigrationExecutor {
  private static final int SHOWN_MAX = 10;

  private final CommandSession session;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> failedSubjects = new HashSet<>();
  private int waiting;

  MigrationExecutor(CommandSession session) {
    this.session = session;
  }

  ExitCode run(MigrationPlan plan) throws InterruptedException {
    plan.problems().forEach(this::fail);
    if (!apply(plan.settings())) {
      session.print(
          "the import stopped at a step that the later steps depend on; correct the error and repeat the command");
      printProblems();
      return ExitCode.FAILED;
    }
    int before = problems.size();
    var created = plan.newZones().stream().filter(zone -> !failedSubjects.contains(zone)).toList();
    await(created);
    int failed = problems.size() - before;
    if (!plan.newZones().isEmpty()) {
      int here = created.size() - failed - waiting;
      session.print(
          here
              + " of "
              + Plural.of(plan.newZones().size(), "new zone was", "new zones were")
              + " transferred");
    }
    if (failed + waiting > 0) {
      session.print(
          "the cluster keeps trying to transfer the remaining zones; to see"
              + " why a transfer fails, run: swarmctl zone refresh ZONE");
    }
    session
        .cluster()
        .call(admin -> admin.getStatus(StatusRequest.getDefaultInstance()))
        .getWarningDetailsList()
        .stream()
        .filter(warning -> created.contains(warning.getZone()))
        .forEach(warning -> session.warn(warning.getText()));
    printProblems();
    return problems.isEmpty() ? waiting == 0 ? ExitCode.DONE : ExitCode.NOT_LIVE : ExitCode.FAILED;
  }

  List<String> problems() {
    return problems;
  }

  private void fail(String subject, String problem) {
    problems.add(subject + ": " + problem);
    failedSubjects.add(subject);
  }

  /// Returns false if the call failed, or if an invalid declaration cannot be skipped.
  private boolean apply(Declarations settings) throws InterruptedException {
    ApplySettingsReply reply;
    try {
      reply =
          SettingsPlan.call(
              session, ApplySettingsRequest.newBuilder().setSettings(settings).build());
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      problems.addAll(e.lines());
      return false;
    }
    reply.getFailuresList().forEach(failure -> fail(failure.getSubject(), failure.getMessage()));
    var invalid = new HashSet<>();
    for (var error : reply.getErrorsList()) {
      var field = Declarations.getDescriptor().findFieldByName(error.getList());
      var item = field == null ? settings : settings.getRepeatedField(field, error.getIndex());
      fail(
          item instanceof DeclaredZone zone
              ? zone.getName()
              : field == null ? "settings" : error.getList(),
          error.getMessage());
      invalid.add(item);
    }
    if (invalid.isEmpty() || !invalid.stream().allMatch(item -> canBeSkipped(item, settings))) {
      return invalid.isEmpty();
    }
    var rest = Declarations.newBuilder();
    settings
        .getAllFields()
        .forEach((field, items) ->
            ((List<?>) items)
                .stream()
                    .filter(item -> !invalid.contains(item))
                    .forEach(item -> rest.addRepeatedField(field, item)));
    return apply(rest.build());
  }

  private static boolean canBeSkipped(Object item, Declarations all) {
    return switch (item) {
      case DeclaredKey _, SecondarySetting _ -> true;
      case DeclaredZone zone -> zone.hasPrimaries() && !mayFallThrough(zone, all);
      case Grant grant -> !grant.getException();
      default -> false;
    };
  }

  /// Whether an UPDATE or a transfer request could reach a public zone if this zone is missing.
  private static boolean mayFallThrough(DeclaredZone zone, Declarations all) {
    boolean isInView = !ZoneOrigins.view(zone.getName()).isEmpty();
    return (isInView || zone.getPrivate())
        && all.getGrantsList().stream()
            .flatMap(grant -> grant.getVerbsList().stream())
            .anyMatch(
                verb -> verb == Grant.Verb.UPDATE || (isInView && verb == Grant.Verb.TRANSFER));
  }

  /// Waits until the first transfer attempt of each zone has finished, or until `--timeout`
  /// expires.
  private void await(List<String> zones) throws InterruptedException {
    var open = new ArrayList<>(zones);
    waiting = session.cluster().backoff().await(() -> removeRefreshed(open), List::isEmpty).size();
  }

  private List<String> removeRefreshed(List<String> open) throws InterruptedException {
    for (var zone : List.copyOf(open)) {
      if (isRefreshDone(zone)) {
        open.remove(zone);
      }
    }
    return open;
  }

  private boolean isRefreshDone(String zone) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone).build();
    PrimaryStatus now;
    try {
      now = session.cluster().call(admin -> admin.getPrimaries(request));
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      return true; // the cluster rejected the zone, and apply() has already recorded the error
    }
    if (now.getContact().getAnswered() < now.getSource().getAsked()) {
      return false;
    }
    if (!now.getContact().getFailure().isEmpty()) {
      problems.add(zone + ": " + now.getContact().getFailure());
    }
    return true;
  }

  private void printProblems() {
    session.terminal().out().flush();
    var err = session.terminal().err();
    problems.stream()
        .limit(SHOWN_MAX)
        .forEach(each -> err.println("swarmctl: " + Printable.of(each)));
    if (problems.size() > SHOWN_MAX) {
      err.println("swarmctl: and " + (problems.size() - SHOWN_MAX) + " more");
    }
  }
}
