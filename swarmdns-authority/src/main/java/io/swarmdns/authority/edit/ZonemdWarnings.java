package io.swarmdns.authority.edit;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;

/// Warns an author that a change removes the ZONEMD record of an unsigned zone ([UnsignedZonemd]).
public final class ZonemdWarnings {
  private ZonemdWarnings() {}

  /// Returns the warning about the complete changes that have resulted in `zone`.
  public static Optional<TextProblem> ofEdit(ZoneVersion zone, List<RRsetChange> changes) {
    return UnsignedZonemd.removalWarning(zone, changes)
        .map(message ->
            FindingCode.ZONEMD_REMOVED
                .about(zone.origin(), RrType.ZONEMD, message)
                .setZone(zone.id().toString())
                .setAdvice(
                    "if secondary servers require a digest, sign the zone with a policy that has --zonemd true")
                .build());
  }

  /// Returns the warning about changes that are yet to be applied, and keep the number of records.
  public static Optional<TextProblem> ofPending(ZoneVersion zone, List<RRsetChange> changes) {
    return ofEdit(zone, UnsignedZonemd.completed(zone, changes));
  }
}
