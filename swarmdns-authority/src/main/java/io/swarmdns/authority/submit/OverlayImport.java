package io.swarmdns.authority.submit;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.timed.TimedOutcomes;
import io.swarmdns.authority.timed.TimedWarnings;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.OverlayFile;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import java.util.Optional;

/// Completes a zone file that creates or replaces an overlay with the current records of the base
/// zone.
record OverlayImport(ImportBase target, GroupState state, ExportComments comments) {
  /// Returns why the file cannot become the overlay, if it cannot.
  Optional<String> obstacle(ZoneVersion text) {
    var base = ZoneId.of(text.origin());
    if (text.id().isInDefaultView()) {
      return Optional.of("an overlay must be in a view; add --view");
    }
    var separate = target.version().filter(current -> !current.isOverlay());
    if (separate.isPresent() && !target.requestsOverlay()) {
      return Optional.of(
          "the file describes an overlay, but the existing zone is a separate zone; convert it with swarmctl zone import --overlay");
    }
    if (separate
        .filter(current ->
            current.isSigned()
                || state.clusterSettings().signedZone(current.id()).isPresent()
                || !AutomaticPtrs.sources(current).isEmpty())
        .isPresent()) {
      return Optional.of(
          "an overlay has the keys and automatic PTR records of its base zone; first unsign this zone and turn its PTR records off");
    }
    if (state.isFromFile(base)) {
      return Optional.of(
          "the base zone is served directly from a zone file; first run: swarmctl zone release "
              + ShellCommand.word(base));
    }
    if (!state.has(base) && !target.isBasePlanned()) {
      return Optional.of(
          "an overlay needs its base zone %s in the same placement group; import or move the base zone first"
              .formatted(base));
    }
    boolean hasKeys =
        DerivedData.authored(text, text.origin(), new OwnerLookup(state.hasher())).keySet().stream()
            .anyMatch(type -> SigningPlan.isOurs(type, /* atApex= */ true));
    return Optional.of(
            "an overlay cannot override DNSSEC records; manage DNSSEC in its base zone " + base)
        .filter(_ -> hasKeys && !state.isSignedHere(base));
  }

  /// Whether the file has no serial of its own.
  boolean assignsSerial() {
    return comments.form() == ExportComments.Form.DIFFERENCES;
  }

  /// An override would publish the result of the base zone's timed change early.
  private boolean isFutureOfBase(ZoneVersion base, RRsetChange rrset) {
    var change =
        new TimedOutcomes(base, state.hasher())
            .leadingTo(new UpdatedRRsets.Key(rrset.owner(), rrset.type()), rrset.after());
    change.ifPresent(it ->
        target.foreign().addRemark(new TimedWarnings(base, state.hasher()).staysInherited(it)));
    return change.isPresent();
  }

  /// Returns the overlay, in exchange for the caller's reference. Without a base zone, the file is
  /// only marked as an overlay, which the leader would reject.
  ZoneVersion complete(ZoneVersion text) {
    try (var base = state.lease(ZoneId.of(text.origin())).orElse(null)) {
      int serial =
          assignsSerial() ? target.serialAfter(target.lastSerial().orElse(1)) : text.serial();
      if (base == null) {
        OverlayBuilder.mark(text);
        return SavedZone.editedCopy(
            text, Soa.change(text, serial).stream().toList(), state.hasher());
      }
      // Later changes of the base zone would otherwise appear as changes by the file.
      var inherited = target.baseZone().orElse(base.get());
      return new OverlayFile(
              text, comments, inherited, target.version().orElse(inherited), state.hasher())
          .build(serial, target.foreign()::ignores, rrset -> isFutureOfBase(inherited, rrset));
    } finally {
      text.release();
    }
  }
}
