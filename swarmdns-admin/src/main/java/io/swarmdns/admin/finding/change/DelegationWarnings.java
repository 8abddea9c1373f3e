package io.swarmdns.admin.finding.change;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.delegation.DelegationRules;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The effects of a zone's creation or deletion on managed delegations.
public final class DelegationWarnings {
  private DelegationWarnings() {}

  static List<String> ofDeleting(Settings settings, ZoneId zone) {
    var delegations = new DelegationSettings(settings);
    var warnings = new ArrayList<String>();
    delegations
        .of(zone)
        .ifPresent(delegation ->
            warnings.add(
                "the deletion also removes the NS, glue and DS records of %s from its parent zone, until the zone is undeleted; to keep them, first run: %s"
                    .formatted(zone, ShellCommand.of("swarmctl zone set", zone, "--no-delegate"))));
    long children = delegations.in(zone).stream().filter(DelegationSettings::isActive).count();
    if (children > 0) {
      warnings.add(
          "the deletion ends %s in %s, which an undeletion brings back only as ordinary records"
              .formatted(Plural.of(children, "managed delegation"), zone));
    }
    return warnings;
  }

  /// Selects the warnings about a zone that remain once its planned or restored delegation exists.
  public static Predicate<Problem> remaining(ImportHeader header, AdminContext context) {
    boolean isRestored = header.getRestoreKeys() && resumes(Arguments.zone(header), context);
    return isRestored || isPlanned(header) ? DelegationWarnings::remains : _ -> true;
  }

  public static Predicate<Problem> remaining(Changeset changeset, ZoneId zone) {
    return isPlanned(changeset, zone) ? DelegationWarnings::remains : _ -> true;
  }

  /// The judgement of a zone's setup reports a delegation that is needed but not possible.
  public static boolean isPlanned(ImportHeader header) {
    return header.getSetup().getDelegation() != ZoneSetup.Delegation.NONE
        || header.getPlannedDelegationsOrDefault(header.getOrigin(), false);
  }

  public static boolean isPlanned(Changeset changeset, ZoneId zone) {
    return changeset.getZonesList().stream()
        .filter(edit ->
            edit.getPlannedDelegation()
                || edit.getSetup().getDelegation() != ZoneSetup.Delegation.NONE)
        .anyMatch(edit -> ZoneLocator.parseOrigin(edit.getOrigin()).equals(Optional.of(zone)));
  }

  /// Returns whether the managed delegation of an undeleted zone comes back.
  private static boolean resumes(ZoneId zone, AdminContext context) {
    var rules = new DelegationRules(context.parents());
    return context
        .clusterSettings()
        .get(Kind.DELEGATION, zone)
        .map(setting -> ZoneId.parse(setting.getDelegation().getParent()))
        .filter(parent -> rules.obstacle(parent, zone).isEmpty())
        .isPresent();
  }

  private static boolean remains(Problem warning) {
    return !warning.is(ProblemKind.MISSING_DELEGATION);
  }
}
