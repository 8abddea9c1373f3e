package io.swarmdns.admin.finding.setting;

import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.settings.AssumedSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Finds the mistakes in one change of the settings, before it is committed. Blocks; not
/// thread-safe.
public final class SettingChecks {

  /// The advice for a grant takes a pass over the grants and the zones.
  private static final int ADVISED_GRANTS_MAX = 100;

  /// The kinds that decide which of a name's zones a client reaches.
  private static final Set<Kind> SELECTING_ZONES = Set.of(Kind.GRANT, Kind.VIEW, Kind.SECONDARY);

  private final AdminContext context;
  private final Settings before;
  private final Settings after;
  private final GrantAdvice grants;
  private final ViewChecks views;
  private final ProtectionChecks protections;
  private int advisedGrants;

  /// @param newZones the zones that the same request creates
  public SettingChecks(
      AdminContext context, Actor actor, Settings before, Settings after, Set<ZoneId> newZones) {
    this.context = context;
    this.before = before;
    this.after = after;
    var locator = context.locator();
    grants = new GrantAdvice(locator, after, newZones);
    views =
        new ViewChecks(after, zone -> newZones.contains(zone) || locator.groupOf(zone).isPresent());
    protections = new ProtectionChecks(context, actor, before, after);
  }

  /// Checks one new or changed setting.
  public List<TextProblem> of(SettingKey key) {
    var setting = after.byKey().get(key);
    if (setting == null) {
      return List.of();
    }
    return switch (key.getKind()) {
      case GRANT ->
          ++advisedGrants > ADVISED_GRANTS_MAX ? List.of() : grants.of(setting.getGrant());
      case VIEW -> views.ofChange(before, setting.getView());
      case ZONE_PROTECTION -> protections.of(ZoneId.parse(key.getName()));
      case GUARD_SUSPENSION -> protections.ofSuspension(setting);
      default -> List.of();
    };
  }

  /// Checks the effects that the changed settings have on other settings and on the zones.
  public List<TextProblem> ofInteractions(Collection<SettingKey> changed) {
    var findings = new ArrayList<TextProblem>();
    if (changed.stream().anyMatch(key -> key.getKind() == Kind.VIEW)) {
      findings.addAll(views.shadowed().values());
    }
    if (changed.stream().anyMatch(key -> SELECTING_ZONES.contains(key.getKind()))) {
      var warnings = new ViewWarnings(context);
      var earlier = AssumedSettings.during(before, warnings::ofSettings);
      findings.addAll(AssumedSettings.during(after, () -> warnings.ofSettingsSince(earlier)));
    }
    return findings;
  }
}
