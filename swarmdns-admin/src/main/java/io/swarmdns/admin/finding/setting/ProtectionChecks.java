package io.swarmdns.admin.finding.setting;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.stats.AnswerUsage;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds the parts of a zone's new protection that have less effect than they appear to have.
/// Blocks; not thread-safe.
final class ProtectionChecks {

  private final AdminContext context;
  private final Actor actor;
  private final Settings before;
  private final Settings after;

  /// Each report calls all nodes, and is much the same for every zone.
  private boolean hasReportedStatistics;

  ProtectionChecks(AdminContext context, Actor actor, Settings before, Settings after) {
    this.context = context;
    this.actor = actor;
    this.before = before;
    this.after = after;
  }

  List<TextProblem> of(ZoneId zone) {
    var old = Protection.of(before, zone).own();
    var protection = Protection.of(after, zone);
    var next = protection.own();
    boolean isSecondary = after.primarySource(zone).isPresent();
    boolean isNewlyEnabled = next.getProtect() && !old.getProtect();
    var warnings = new ArrayList<String>();
    boolean tunesGuards =
        exemptions(next) > exemptions(old)
            || (next.getInUseSeconds() != 0 && next.getInUseSeconds() != old.getInUseSeconds());
    if (tunesGuards && !protection.isEnabled()) {
      warnings.add(needsProtection(zone));
    }
    if (isSecondary && isNewlyEnabled) {
      warnings.add(
          "only the guard mass-deletion applies to the transfers of the secondary zone " + zone);
    }
    // A zone keeps its locks when it becomes a secondary zone, so an export can have them.
    if (isSecondary && next.getLocksCount() > old.getLocksCount()) {
      warnings.add(
          "the locks of the secondary zone %s have no effect until the zone is released"
              .formatted(zone));
    }
    if (isNewlyEnabled
        && isOverlay(zone)
        && !Protection.of(after, ZoneId.of(zone.origin())).isEnabled()) {
      warnings.add("the inherited records are protected only if their base zone is");
    }
    Stream.concat(next.getExemptApiKeysList().stream(), next.getControllerApiKeysList().stream())
        .filter(name -> after.get(Kind.API_KEY, name).isEmpty())
        .forEach(name ->
            warnings.add(
                "zone %s exempts the API key %s, which does not exist".formatted(zone, name)));
    var findings = new ArrayList<TextProblem>();
    warnings.forEach(text -> findings.add(FindingCode.GUARD.about(zone, text).build()));
    if (isNewlyEnabled && !isSecondary) {
      findings.addAll(ofStatistics(protection));
    }
    return findings;
  }

  private static int exemptions(ZoneProtection protection) {
    return protection.getExemptKeysCount()
        + protection.getExemptApiKeysCount()
        + protection.getControllerKeysCount()
        + protection.getControllerApiKeysCount();
  }

  private static String needsProtection(ZoneId zone) {
    return "this has no effect until you run: "
        + ShellCommand.of("swarmctl zone set", zone, "--protect");
  }

  private boolean isOverlay(ZoneId zone) {
    return context
        .groups()
        .apply(context.locator().groupOf(zone).orElse(0))
        .filter(group -> group.state().isOverlay(zone))
        .isPresent();
  }

  /// The author cannot close a gap in the statistics, so it must not stop a strict command.
  private List<TextProblem> ofStatistics(Protection protection) {
    if (hasReportedStatistics || context.locator().groupOf(protection.zone()).isEmpty()) {
      return List.of();
    }
    hasReportedStatistics = true;
    try {
      return new AnswerUsage(context, protection.zone())
          .limits(actor, protection.inUsePeriod()).stream()
              .map(limit -> FindingCode.GUARD.remark("the guard in-use can miss queries: " + limit))
              .toList();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  List<TextProblem> ofSuspension(Setting suspension) {
    var zone = ZoneId.parse(Protection.zoneOfEvent(suspension.getKey()));
    boolean hasEffect =
        Guard.parse(suspension.getGuardEvent().getGuard()) == Guard.LOCKED
            || Protection.of(after, zone).isEnabled();
    return hasEffect ? List.of() : List.of(FindingCode.GUARD.of(needsProtection(zone)));
  }
}
