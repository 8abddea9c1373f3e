package io.swarmdns.admin.zone.history;

import io.swarmdns.admin.zone.edit.PlanBuilder;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.zone.canonical.AuthoredDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Compares an overlay zone with its base zone. Comment lines explain the conflicts, and list the
/// overrides that currently make no difference. The caller must hold a lease on both versions.
record OverlayDiff(ZoneVersion base, ZoneVersion overlay, NameHash hasher) {
  void send(ResponseStream<PlanPiece> responses) throws InterruptedException {
    var byName = new TreeMap<DomainName, List<RRsetChange>>();
    overlay.notes().byOwner().keySet().forEach(owner -> byName.put(owner, new ArrayList<>()));
    AuthoredDiff.each(
        base,
        overlay,
        hasher,
        change -> {
          if (!SigningPlan.isOurs(change, base.origin()) && !Soa.isOfSerialAlone(change)) {
            byName.computeIfAbsent(change.owner(), _ -> new ArrayList<>()).add(change);
          }
          return true;
        });
    var plan = PlanBuilder.empty();
    var rules = OverlayRules.of(base, overlay, hasher);
    byName.forEach((owner, changes) -> {
      rules
          .at(owner)
          .conflicts()
          .forEach((type, reason) ->
              plan.addComment(owner, type, "conflict: not inherited, because " + reason));
      plan.add(changes);
      for (int note : overlay.notes().at(owner).keySet()) {
        int type = NoteKind.recordType(note);
        if (NoteKind.OVERRIDE.has(note) && changes.stream().noneMatch(it -> it.type() == type)) {
          plan.addComment(owner, type, "overridden, but currently the same as in the base zone");
        }
      }
    });
    plan.send(summary(), responses);
  }

  private PlanSummary.Builder summary() {
    var summary =
        PlanSummary.newBuilder()
            .setOrigin(overlay.id().toString())
            .setFromBase(true)
            .setFromSerial(base.serial())
            .setToSerial(overlay.serial());
    return base.isSigned() && !overlay.isSigned()
        ? summary.addDiagnostics(
            FindingCode.ZONE.of(
                "the base zone is signed, but the overlay is not, so validating resolvers in the view reject it; if the base zone is signed elsewhere, import its keys with swarmctl dnssec import"))
        : summary;
  }
}
