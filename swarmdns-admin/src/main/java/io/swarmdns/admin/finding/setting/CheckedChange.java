package io.swarmdns.admin.finding.setting;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TextProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Commits the change of the settings that a single request makes, after the [SettingChecks] that a
/// settings file gets. Blocks.
public record CheckedChange(AdminContext context, Actor actor, Overrides overrides) {

  public CheckedChange(AdminContext context, Actor actor) {
    this(context, actor, new Overrides(Set.of()));
  }

  /// Returns the findings that are only advice.
  ///
  /// @param edit returns empty if nothing changes; runs again after a concurrent change
  /// @throws io.grpc.StatusRuntimeException if a guard refuses the change
  public List<TextProblem> commit(Function<Settings, Optional<SettingsChange.Builder>> edit)
      throws InterruptedException {
    return commit(List.of(), edit);
  }

  /// @param ofRequest the findings that do not follow from the settings alone
  public List<TextProblem> commit(
      List<TextProblem> ofRequest, Function<Settings, Optional<SettingsChange.Builder>> edit)
      throws InterruptedException {
    var findings = new ArrayList<TextProblem>();
    context.changeIfNeeded(
        actor,
        now -> {
          findings.clear();
          var change = edit.apply(now);
          if (change.isPresent()) {
            findings.addAll(ofRequest);
            findings.addAll(check(now, change.get().build()));
            var refused = overrides.rejection(findings);
            if (refused.isPresent()) {
              throw SettingsWriter.failure(refused.get().build());
            }
            change.get().setComment(Overrides.marked("", Overrides.neededBy(findings)));
          }
          return change;
        });
    return findings.stream().filter(finding -> finding.getGuard().isEmpty()).distinct().toList();
  }

  private List<TextProblem> check(Settings now, SettingsChange change) {
    var checks = new SettingChecks(context, actor, now, now.with(change), Set.of());
    var keys = Settings.keys(change).toList();
    var findings = new ArrayList<TextProblem>();
    keys.forEach(key -> findings.addAll(checks.of(key)));
    findings.addAll(checks.ofInteractions(keys));
    return findings;
  }
}
