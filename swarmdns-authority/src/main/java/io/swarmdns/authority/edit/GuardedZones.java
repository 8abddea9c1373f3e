package io.swarmdns.authority.edit;

import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Selects the zone whose guards judge a change, for the commit and for its preview.
///
/// @param scope the zones that the author may change
public record GuardedZones(GroupContents state, ZoneScope scope) {
  public static final String HIDDEN_WARNING =
      "the guards of the parent zone have a warning, which the leader logs";

  /// Replaces a refusal by the guards of a zone that the author cannot read.
  public static GuardRefusal hidden(GuardRefusal refusal) {
    return GuardRefusal.newBuilder()
        .setGuard(refusal.getGuard())
        .setReason("the new zone would hide protected records of a zone that you cannot read")
        .setRemedy("an owner can see them in swarmctl status, and can create the zone")
        .build();
  }

  /// A new zone is judged by the guards of its parent, whose answers it replaces.
  public Optional<ZoneId> parent(ZoneVersion created) {
    return ImpactAnalysis.parent(state, created)
        .filter(
            parent -> !state.clusterSettings().isPrivate(parent) || scope.allowsPrivate(parent));
  }

  /// The guards do not apply to a zone that is served directly from a file.
  public boolean areEnforced(Protection protection) {
    return protection.hasGuards() && !state.isFromFile(protection.zone());
  }
}
