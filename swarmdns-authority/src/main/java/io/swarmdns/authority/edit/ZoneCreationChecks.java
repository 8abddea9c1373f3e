package io.swarmdns.authority.edit;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// Checks that a zone can be created as a private zone or in a view.
public final class ZoneCreationChecks {
  private ZoneCreationChecks() {}

  /// Returns a rejection unless the zone's view exists.
  public static Optional<Refused> viewRejection(Settings cluster, ZoneId zone) {
    if (zone.isInDefaultView() || cluster.get(Kind.VIEW, zone.view()).isPresent()) {
      return Optional.empty();
    }
    return rejection(
        zone,
        "view %s does not exist; create it with: swarmctl view create %1$s --from NETWORK"
            .formatted(ShellCommand.word(zone.view())));
  }

  /// Returns a rejection unless the request's author may create the zone as a private zone.
  public static Optional<Refused> privateScopeRejection(SubmitRequest request, ZoneId zone) {
    var problem = request.getAuthor() + " is not permitted to create the private zone " + zone;
    return ZoneScope.of(request).allowsPrivate(zone)
        ? Optional.empty()
        : Optional.of(ZoneMessages.refused(Refused.Kind.NOT_ALLOWED, Optional.of(zone), problem));
  }

  private static Optional<Refused> rejection(ZoneId zone, String problem) {
    return Optional.of(ZoneMessages.refused(Refused.Kind.INVALID, Optional.of(zone), problem));
  }
}
