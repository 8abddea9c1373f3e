package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.dnssec.operator.ZoneResigner;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles the admin call that replaces all signatures of a zone.
public record ResignZoneHandler(AdminContext context, DnssecHandler signing) {
  private static final Logger LOG = LoggerFactory.getLogger(ResignZoneHandler.class);

  public ZoneSigning resign(Actor actor, ZoneRequest request) throws InterruptedException {
    var id = actor.requireZone(request.getOrigin());
    var _ = signing.show(id); // Fails unless the cluster signs the zone.
    var resigner =
        new ZoneResigner(context::clusterSettings, context.zoneKeys(), context.workers());
    try (var zone = signing.requireLease(id)) {
      var failure = resigner.resign(zone.get(), signing.localGroup(id).orElseThrow());
      if (failure.isPresent()) {
        throw Arguments.failedPrecondition("cannot re-sign " + id + ": " + failure.get());
      }
    }
    LOG.info("all signatures of {} have been replaced, as requested by {}", id, actor.author());
    return signing.show(id);
  }
}
