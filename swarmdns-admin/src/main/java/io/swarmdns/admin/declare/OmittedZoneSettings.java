package io.swarmdns.admin.declare;

import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;

/// Reports the settings that a declared zone keeps although the files omit them.
record OmittedZoneSettings(
    ZoneDeclarations all, ZoneId id, DeclaredZone wanted, DeclaredZone present) {
  void report() {
    var draft = all.draft;
    if (draft.scope.isStated() || draft.pruning.covers("zones")) {
      reportDrift();
    } else {
      reportUnprunedLists();
    }
    if (present.getProtection().getProtect() && !wanted.getProtection().hasProtect()) {
      keep("the protection of %s; declare protect: true or false");
    }
    if (present.hasPrimaries() && !wanted.hasPrimaries()) {
      keep("the primary servers of %s; declare them, or run swarmctl zone release");
    }
    if (!draft.scope.isStated()
        && !present.getSigningPolicy().isEmpty()
        && !isSignedByDefault()
        && wanted.getSigningPolicy().isEmpty()) {
      draft.pruning.reportUnpruned("the signing policy of " + id);
    }
  }

  private boolean isSignedByDefault() {
    return all.draft.before.zoneKeys(id).filter(SignedZone::getByDefault).isPresent();
  }

  private void keep(String format) {
    var draft = all.draft;
    if (draft.scope.isStated() || draft.pruning.isRequested()) {
      draft.pruning.keepForSafety(format.formatted(id));
    }
  }

  private void reportDrift() {
    var reply = all.draft.reply;
    var file = all.file(id);
    if (present.getSigned() && !wanted.hasSigned() && !isSignedByDefault()) {
      reply
          .setZonesDiffer(true)
          .addKept("the signing of " + id + "; declare signed: true or false");
    }
    boolean inheritsPrivacy =
        (all.info(id).getOverlay() || file.getOverlay())
            && all.willBePrivate(ZoneId.of(id.origin()));
    if (present.getPrivate() && !wanted.hasPrivate() && !file.getPrivate() && !inheritsPrivacy) {
      reply
          .setZonesDiffer(true)
          .addKept("the privacy of " + id + "; declare private: true or false");
    }
  }

  private void reportUnprunedLists() {
    boolean hasLists =
        present.hasPtr()
            || present.getMetadataCount() + present.getIgnoreCount() > 0
            || present.hasProtection();
    if (hasLists && wanted.getName().isEmpty()) {
      all.draft.pruning.reportUnpruned("the settings of zone " + id);
    }
  }
}
