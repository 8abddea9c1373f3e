package io.swarmdns.authority.edit;

import io.swarmdns.authority.edit.ZoneEditRequest.FullZone;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Refused.Kind;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Completes and checks the requests that create an overlay zone or replace one as a whole.
public record OverlayRequests(GroupContents state) {

  /// Returns a copy of the edit in which each overlay is built from the current base zone. A new
  /// overlay supplies only its overrides, so an undeleted overlay does not bring back old records
  /// of the base zone. If content without override marks replaces an overlay, each difference
  /// becomes an override.
  public EditRequest complete(SubmitRequest request, EditRequest edit) {
    return edit.source() instanceof EditSource.User && edit.zones().stream().noneMatch(this::exists)
        ? edit.withVersions(zone -> complete(request, zone))
        : edit;
  }

  /// Whether the edit will be rejected, because it creates a zone that exists.
  private boolean exists(ZoneEditRequest edit) {
    return edit instanceof FullZone whole && whole.mustBeNew() && state.has(edit.zone());
  }

  private ZoneVersion complete(SubmitRequest request, ZoneVersion zone) {
    boolean replacesOverlay = state.isOverlay(zone.id());
    if (!replacesOverlay && !zone.isOverlay()) {
      return zone;
    }
    try (var base = state.lease(ZoneId.of(zone.origin())).orElse(null)) {
      if (base == null) {
        return zone;
      }
      var builder = new OverlayBuilder(base.get(), zone, state.hasher());
      var overlay =
          replacesOverlay
              ? (request.getWithOverrides() ? builder : builder.overridingDifferences())
                  .build(zone.serial())
              : builder.build(
                  SerialArithmetic.higher(zone.serial(), firstSerial(base.get(), zone)));
      zone.release();
      return overlay;
    }
  }

  /// The view's secondary servers have the base zone, so its serial can identify only the same
  /// content.
  private static int firstSerial(ZoneVersion base, ZoneVersion overlay) {
    // An overlay inherits neither signatures nor the ZONEMD record.
    boolean isSame =
        !base.isSigned()
            && !UnsignedZonemd.isIn(base)
            && overlay.notes().filter(NoteKind.OVERRIDE::has).isEmpty();
    return isSame ? base.serial() : SerialArithmetic.next(base.serial());
  }

  /// @throws ChangesetRefused if the zone cannot become or stop being an overlay
  void check(EditSource source, FullZone edit) throws ChangesetRefused {
    var zone = edit.version();
    if (!edit.mustBeNew() && state.isOverlay(zone.id()) && !zone.isOverlay()) {
      throw new ChangesetRefused(
          Kind.INVALID,
          zone.id(),
          "the zone is an overlay, which follows only its base zone; to replace it with a separate zone, delete it first");
    }
    if (zone.isOverlay() && source instanceof EditSource.User && !state.isOverlay(zone.id())) {
      checkBase(zone.id(), zone.keyOwner());
    }
  }

  public static Refused missingBase(ZoneId overlay) {
    var problem =
        "an overlay needs the base zone %s in the default view and in the same placement group; see swarmctl zone list"
            .formatted(ZoneId.of(overlay.origin()));
    return ZoneMessages.refused(Kind.INVALID, Optional.of(overlay), problem);
  }

  private void checkBase(ZoneId overlay, ZoneId id) throws ChangesetRefused {
    try (var base = state.lease(id).orElse(null)) {
      if (base == null) {
        throw new ChangesetRefused(missingBase(overlay));
      }
      if (state.isFromFile(id)) {
        throw new ChangesetRefused(
            Kind.FOLLOWS_FILE,
            overlay,
            "the base zone is served directly from a zone file; first run: swarmctl zone release "
                + ShellCommand.word(id));
      }
      if (base.get().isSigned() && !state.isSignedHere(id)) {
        throw new ChangesetRefused(
            Kind.INVALID,
            overlay,
            "the base zone %s is signed, but not with keys of this cluster, so validating resolvers would reject the overlay; import the keys with swarmctl dnssec import"
                .formatted(id));
      }
    }
  }
}
