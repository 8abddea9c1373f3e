package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.dnssec.RolloverStep;
import io.swarmdns.authority.dnssec.operator.DsInstructions;
import io.swarmdns.authority.dnssec.operator.LongestTtl;
import io.swarmdns.authority.dnssec.operator.NextSteps;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Reads the DNSSEC status of zones for the current call. The time of the next step can depend on
/// the zone's TTLs. A node that lacks the zone uses the TTL that the zone's leader last recorded.
final class SigningStatusReader {
  private final AdminContext context;
  private final Settings cluster;
  private final NextSteps steps;

  SigningStatusReader(AdminContext context) {
    this.context = context;
    cluster = context.clusterSettings();
    var instructions =
        new DsInstructions(cluster, context.parents(), ZoneVisibility.ofCaller(context));
    steps = new NextSteps(instructions, context.clock().instant());
  }

  /// @param zone a version on which the caller holds a lease; empty to omit the validity of the
  ///   signatures
  /// @return empty if the cluster does not sign the zone
  Optional<ZoneSigning> read(ZoneId id, Optional<ZoneVersion> zone) {
    var ttl =
        cluster
            .zoneKeys(id)
            .filter(RolloverStep::dependsOnZoneTtl)
            .flatMap(signed -> longestTtl(id, signed));
    return new SigningReport(cluster).of(id, zone, ttl, steps);
  }

  private Optional<LongestTtl> longestTtl(ZoneId id, SignedZone signed) {
    var group = context.parents().sides().heldGroup().apply(id);
    try (var zone = group.flatMap(held -> held.store().lease(id)).orElse(null)) {
      return zone == null
          ? Optional.empty()
          : Optional.of(
              LongestTtl.of(
                  zone.get(), group.orElseThrow(), signed, cluster, steps.now().toEpochMilli()));
    }
  }
}
