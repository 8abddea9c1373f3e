package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.memory.MemoryLimitException;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.SignedEdits;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of loading zone file text for an import: either a zone version with its final serial,
/// or the reason for rejecting the text. Holds the version until closed.
public final class LoadedZoneText implements AutoCloseable {
  private final Optional<ZoneVersion> version;
  private final Optional<Refused> refused;
  private final boolean serialRewritten;
  private boolean isMarkedPrivate;

  private LoadedZoneText(
      Optional<ZoneVersion> version, Optional<Refused> refused, boolean serialRewritten) {
    this.version = version;
    this.refused = refused;
    this.serialRewritten = serialRewritten;
  }

  /// Loads a zone, and gives it the serial that it will have after the import.
  ///
  /// @param base the current state of the zone
  /// @throws IOException if the text cannot be read
  public static LoadedZoneText load(
      ZoneSource source, ZoneId zone, ImportBase base, ImportTracker stage) throws IOException {
    try {
      return MemoryMonitor.INSTANCE.build(() -> read(source, zone, base, stage));
    } catch (MemoryLimitException e) {
      return new LoadedZoneText(Optional.empty(), Optional.of(e.refused(zone.toString())), false);
    }
  }

  private static LoadedZoneText read(
      ZoneSource source, ZoneId zone, ImportBase base, ImportTracker stage) throws IOException {
    boolean[] otherSerial = new boolean[1];
    LoadedZone loaded =
        source.load(
            zone,
            stage::read,
            ofText -> {
              int serial = base.serialAfter(ofText);
              otherSerial[0] |= serial != ofText;
              return serial;
            });
    if (base.isNew()
        && otherSerial[0]
        && !base.isSignedHere()
        && loaded.version().filter(it -> it.isSigned() && !it.isOverlay()).isPresent()) {
      // The imported zone is signed externally, so keep the serial from the zone file. Continuing
      // the deleted zone's serial numbers would invalidate the SOA signature.
      loaded.version().get().release();
      loaded = source.load(zone, stage::read, ofText -> ofText);
      otherSerial[0] = false;
    }
    if (!base.isSignedHere()
        && !(source instanceof DeletedZoneSource)
        && loaded.version().filter(it -> it.isSigned() && SourceRecord.anyIn(it)).isPresent()) {
      var refused = Refusals.of(Refused.Kind.INVALID, zone, SourceRecord.SIGNED_EXTERNALLY, "");
      return new LoadedZoneText(loaded.version(), Optional.of(refused), false);
    }
    var overlay = base.overlay(loaded.problems().comments());
    var annotations = new ZoneAnnotations(zone, loaded.problems().comments().annotations());
    var rejection =
        loaded
            .version()
            .flatMap(text ->
                base.privacyRejection(text)
                    .or(annotations::rejection)
                    .or(() -> base.foreign().rejection(text))
                    .or(() ->
                        overlay
                            .flatMap(it -> it.obstacle(text))
                            .map(problem -> Refusals.of(Refused.Kind.INVALID, zone, problem, ""))));
    if (rejection.isPresent()) {
      return new LoadedZoneText(loaded.version(), rejection, false);
    }
    var privacyWarning = loaded.version().map(base::privacyWarning).orElse("");
    var merged = loaded.version().map(text -> base.merge(text, annotations));
    if (overlay.isPresent()) {
      merged = merged.map(overlay.get()::complete);
      otherSerial[0] |= overlay.get().assignsSerial();
    }
    if (merged.isPresent()) {
      var version = merged.get();
      stage.loaded(version.recordCount());
      var warnings =
          new ArrayList<>(ChangesetParser.texts(loaded.problems(), Problem.Severity.WARNING));
      warnings.addAll(base.foreign().warnings());
      stage.warnings(warnings);
      stage.unapplied(base.foreign().unappliedCount());
      stage.zoneWarnings(
          Stream.of(
                  warning(base, version),
                  base.predecessorWarning(),
                  base.lostUpdatesWarning(),
                  annotations.warning(version, base.hasher()),
                  privacyWarning)
              .filter(text -> !text.isEmpty())
              .map(FindingCode.ZONE::of)
              .toList());
    }
    var result =
        new LoadedZoneText(
            merged,
            merged.isPresent()
                ? base.foreign().conflict(merged.get())
                : Optional.of(ChangesetParser.refusedText(zone, loaded.problems())),
            otherSerial[0]);
    result.isMarkedPrivate = loaded.problems().isPrivate();
    return result;
  }

  /// Whether the file has the directive `$PRIVATE`.
  public boolean isMarkedPrivate() {
    return isMarkedPrivate;
  }

  /// Returns a warning about the imported zone as a whole, or an empty string if there is none.
  private static String warning(ImportBase base, ZoneVersion version) {
    int last = base.lastSerial().orElse(version.serial() - 1);
    if (base.isNew() && !SerialArithmetic.isAbove(version.serial(), last)) {
      return version.id()
          + " was deleted at serial "
          + ImportBase.serialText(last)
          + ", but the imported zone is signed with serial "
          + ImportBase.serialText(version.serial())
          + ": secondary servers will keep their old copy until"
          + " the zone is signed with a higher serial";
    }
    return base.version().filter(ZoneVersion::isSigned).isPresent()
            && !version.isSigned()
            && !base.isSignedHere()
        ? version.id()
            + " is currently signed, but the imported zone is not: validating resolvers will"
            + " reject its answers while the parent zone has DS records for it"
        : "";
  }

  /// The reason why the imported zone file is not a valid zone; empty if the file was loaded.
  public Optional<Refused> refused() {
    return refused;
  }

  /// The loaded zone. Must be called only if [#refused] is empty.
  public ZoneVersion version() {
    return version.orElseThrow();
  }

  /// Whether the change affects only the SOA serial, and that serial was assigned by the import
  /// instead of coming from the zone file.
  public boolean isSerialOnly(RRsetChange change) {
    return serialRewritten && Soa.isOfSerialAlone(change);
  }

  /// Returns a rejection if the zone is signed externally and its SOA signature would be invalid,
  /// because the signature was made for another serial or for other content.
  public Optional<Refused> brokenSignature(ImportBase base) {
    if (!version().isSigned() || base.isSignedHere()) {
      return Optional.empty();
    }
    if (serialRewritten) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.SERIAL,
              version().id(),
              "the imported zone is signed, but its serial is not higher than the current serial "
                  + ImportBase.serialText(base.serial()),
              "sign the zone again with a higher serial"));
    }
    return base.version()
        .filter(ZoneVersion::isSigned)
        .flatMap(before -> SignedEdits.soaError(before, version()))
        .map(error -> ZoneMessages.refused(Refused.Kind.INVALID, version().id(), error));
  }

  /// The serial that the zone will have after the import.
  public int serial() {
    return version().serial();
  }

  @Override
  public void close() {
    version.ifPresent(ZoneVersion::release);
  }
}
