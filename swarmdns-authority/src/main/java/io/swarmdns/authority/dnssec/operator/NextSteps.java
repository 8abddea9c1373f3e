package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.DsChange;
import io.swarmdns.authority.dnssec.MultiSignerKeys;
import io.swarmdns.authority.dnssec.RolloverStep;
import io.swarmdns.authority.dnssec.RolloverTiming;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.Optional;

/// Adds the next step, its time and the pending steps to the DNSSEC status of a zone.
public record NextSteps(DsInstructions instructions, Instant now) {
  /// @param ttl empty if the zone was not scanned
  void addTo(ZoneSigning.Builder report, ZoneId zone, SignedZone signed, Optional<LongestTtl> ttl) {
    var cluster = instructions.cluster();
    instructions
        .localParent(zone)
        .filter(instructions.isVisible())
        .ifPresent(parent -> report.setParent(parent.toString()));
    report.setDsMaintained(new DelegationSettings(cluster).maintainsDs(zone));
    for (var kind : new PendingSteps(cluster, now).of(zone)) {
      report.addPending(kind.toStep().setText(pendingText(kind, zone, signed)));
    }
    var timing =
        new RolloverTiming(
            signed, cluster.signingPolicy(signed), ttl.map(LongestTtl::seconds).orElse(0));
    var next =
        OfflineKskSteps.awaitingSignature(signed)
            .or(() -> RolloverStep.of(timing, change -> instructions.text(zone, signed, change)))
            .or(() -> OfflineKskSteps.next(signed));
    if (next.isEmpty()) {
      return;
    }
    var step = next.get();
    report.setNext(step.text());
    boolean lacksTtl =
        ttl.isEmpty() && !signed.hasZoneTtl() && RolloverStep.dependsOnZoneTtl(signed);
    if (lacksTtl && step.expiry().isPresent()) {
      report.setNextWait(CacheWaits.UNKNOWN); // A time without that TTL would be too early.
    } else {
      report.setNextMillis(step.atMillis());
      step.expiry().ifPresent(expiry -> report.setNextWait(CacheWaits.describe(expiry, ttl)));
    }
  }

  private String pendingText(PendingKind kind, ZoneId zone, SignedZone signed) {
    return switch (kind) {
      case ADD_DS, REMOVE_DS, WITHHELD_DS ->
          instructions.text(zone, signed, DsChange.awaited(signed).orElseThrow());
      case OFFLINE_KSK -> OfflineKskSteps.instruction(zone, signed);
      case OTHER_OPERATOR -> MultiSignerKeys.awaitedStep(signed).orElseThrow();
    };
  }
}
