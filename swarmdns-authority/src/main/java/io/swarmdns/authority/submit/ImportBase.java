package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ZoneCreationChecks;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.canonical.AuthoredDiff;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/// The current state of a zone, as the baseline with which an imported zone file is compared. If
/// the zone exists, this object holds a lease on the zone's version until closed. A new zone
/// continues the serial numbers of the deleted zone with the same name, if any.
public final class ImportBase implements AutoCloseable {
  private final ZoneId zone;
  private final Optional<Lease<ZoneVersion>> lease;
  private final Optional<Integer> deletedSerial;
  private final Optional<Integer> precedingSerial;
  private final ZoneStore store;
  private final boolean isSignedHere;
  private final boolean restoresKeys;
  private final boolean isRestore;
  private final boolean isZoneStream;
  private final boolean declinesSigning;
  private final boolean requestsPrivate;
  private final boolean isBasePlanned;
  private final ForeignRRsets foreign;

  /// For an existing overlay: the version of its base zone from the same moment.
  private final Optional<Lease<ZoneVersion>> baseZone;

  private final Optional<Boolean> plannedPrivate;
  private final boolean requestsOverlay;
  private final GroupState state;

  private ImportBase(ZoneId zone, ImportHeader header, GroupContext group) {
    this.zone = zone;
    state = group.state();
    store = group.store();
    foreign = new ForeignRRsets(zone, header, state.clusterSettings(), store.hasher());
    lease = store.lease(zone);
    baseZone =
        lease
            .filter(held -> held.get().isOverlay())
            .flatMap(_ -> store.lease(ZoneId.of(zone.origin())));
    deletedSerial = state.deletedSerial(zone);
    precedingSerial = state.precedingSerial(zone);
    var keys = state.deletedZoneKeys(zone);
    requestsPrivate = header.getPrivate();
    isBasePlanned = header.getPlannedBase();

    plannedPrivate =
        Optional.of(header.getPlannedPrivate()).filter(_ -> header.hasPlannedPrivate());
    requestsOverlay = header.getOverlay();
    isZoneStream = header.getZoneStream();
    // A restore under another name sets `restore_keys` to false.
    declinesSigning =
        (header.hasSign() && !header.getSign())
            || header.hasRestoreKeys()
            || header.getSetup().getSign();
    isRestore = header.getRestoreKeys();
    var restored = keys.restorable().filter(_ -> lease.isEmpty() && isRestore);
    restoresKeys = restored.isPresent();
    isSignedHere =
        lease.isPresent()
            ? state.isSignedHere(zone)
            : restored.filter(signed -> !signed.getStripping()).isPresent();
  }

  /// Captures the current state of a zone.
  public static ImportBase of(ZoneId zone, ImportHeader header, GroupContext group) {
    return new ImportBase(zone, header, group);
  }

  /// Whether the import restores a deleted zone together with its DNSSEC keys.
  boolean restoresKeys() {
    return restoresKeys;
  }

  /// Whether the zone defaults may sign the imported zone. A restored zone returns as it was.
  public boolean allowsDefaultSigning() {
    return isNew() && !declinesSigning && !isRestore && !isZoneStream;
  }

  /// Returns the completion of a zone file, if the file describes or replaces an overlay.
  Optional<OverlayImport> overlay(ExportComments comments) {
    return Optional.of(new OverlayImport(this, state, comments))
        .filter(_ ->
            !isZoneStream
                && (requestsOverlay
                    || comments.form() != ExportComments.Form.ZONE
                    || version().filter(ZoneVersion::isOverlay).isPresent()));
  }

  boolean requestsOverlay() {
    return requestsOverlay;
  }

  ForeignRRsets foreign() {
    return foreign;
  }

  Optional<ZoneVersion> baseZone() {
    return baseZone.map(Lease::get);
  }

  /// Returns the number of dynamic RRsets for which the loaded file has other data.
  public int contradictedRRsets() {
    return foreign.contradictedCount();
  }

  /// Returns the number of RRsets of timed changes for which the loaded file has other data.
  public int deferredRRsets() {
    return foreign.deferredCount();
  }

  boolean isBasePlanned() {
    return isBasePlanned;
  }

  /// Whether the import creates a private zone. A restore never publishes a deleted private zone.
  boolean createsPrivate(ZoneVersion content) {
    return requestsPrivate || content.isPrivate() || (isRestore || isZoneStream) && wasPrivate();
  }

  private boolean wasPrivate() {
    return state.clusterSettings().isPrivate(zone);
  }

  private boolean isPublic() {
    return version().filter(current -> !current.isPrivate()).isPresent()
        && !wasPrivate()
        && !plannedPrivate.orElse(false);
  }

  /// Whether a restore must first make the existing zone private.
  boolean becomesPrivate(ZoneVersion content) {
    return isZoneStream
        && content.isPrivate()
        && version().filter(current -> !current.isPrivate()).isPresent();
  }

  /// Whether a restore changes marks that [#compare] does not report.
  public boolean changesMarks(ZoneVersion content) {
    return becomesPrivate(content) || !yieldsUpdateMarks(List.of(), content);
  }

  /// Whether a difference results in the content's UPDATE marks. It clears marks, but sets none.
  boolean yieldsUpdateMarks(List<RRsetChange> changes, ZoneVersion content) {
    return !isZoneStream
        || version().orElseThrow().updated().after(changes).equals(content.updated());
  }

  /// Returns a rejection if the import would write private records into a public zone.
  Optional<Refused> privacyRejection(ZoneVersion content) {
    if ((requestsPrivate || content.isPrivate()) && !plannedPrivate.orElse(true)) {
      return refused(
          Refused.Kind.INVALID,
          "the settings declare the zone public; to publish it, also remove $PRIVATE from the zone file");
    }
    return (requestsPrivate || content.isPrivate()) && isPublic() && !isRestore && !isZoneStream
        ? refused(
            Refused.Kind.INVALID,
            "the imported zone is private, but the existing zone is public; first run: swarmctl zone set "
                + ShellCommand.word(zone)
                + " --private")
        : Optional.empty();
  }

  /// Returns a warning if the import may publish records that were private.
  String privacyWarning(ZoneVersion content) {
    if ((requestsPrivate || content.isPrivate()) && isPublic()) {
      return zone
          + " was private when the backup was made, "
          + (isZoneStream
              ? "so the restore makes it private again"
              : "but is public now and stays public");
    }
    boolean publishes =
        isNew() && wasPrivate() && !createsPrivate(content) && state.followedAt(zone).isEmpty();
    return publishes ? ZonePrivacy.publicationWarning(zone) : "";
  }

  /// Returns a warning if the import creates a zone without the keys of its signed predecessor.
  String predecessorWarning() {
    return isNew() && !restoresKeys ? state.deletedZoneKeys(zone).warning() : "";
  }

  /// Returns a warning if the import makes the dynamic records of a deleted zone unrecoverable.
  String lostUpdatesWarning() {
    try (var deleted =
        isNew() && !isRestore && !isZoneStream ? state.leaseDeleted(zone).orElse(null) : null) {
      return deleted == null || deleted.get().updated().isEmpty()
          ? ""
          : "the deleted zone %s had records from dynamic updates, which only swarmctl zone undelete before the import brings back"
              .formatted(zone);
    }
  }

  public Optional<ZoneVersion> version() {
    return lease.map(Lease::get);
  }

  /// Whether the cluster signs the zone. If so, the DNSSEC records in the imported zone file are
  /// ignored.
  boolean isSignedHere() {
    return isSignedHere;
  }

  /// Passes each difference between the existing zone and the imported zone to the visitor, in
  /// canonical order. The notes come last. A ZONEMD record is no difference if only the cluster's
  /// maintenance has changed or removed it.
  ///
  /// @param visitor returns whether the comparison should continue
  public void compare(ZoneVersion text, Predicate<RRsetChange> visitor) {
    boolean maintainsZonemd = state.primarySource(zone).isEmpty();
    compareWithZonemd(
        text,
        change ->
            (maintainsZonemd && UnsignedZonemd.explains(change, text)) || visitor.test(change));
  }

  /// Like [#compare], but includes the file's digest, which a large zone keeps if it is correct.
  void compareWithZonemd(ZoneVersion text, Predicate<RRsetChange> visitor) {
    var current = version().orElseThrow();
    boolean[] continues = {true};
    AuthoredDiff.each(
        current,
        text,
        store.hasher(),
        change -> {
          continues[0] =
              isSignedHere && SigningPlan.isOurs(change, zone.origin()) || visitor.test(change);
          return continues[0];
        });
    if (continues[0]) {
      var _ =
          SavedZone.noteChanges(current.notes(), text.notes())
              .filter(change -> isZoneStream || NoteRule.KEPT_BY_IMPORT.includes(change.type()))
              .allMatch(visitor);
    }
  }

  /// Whether a change concerns only inherited data. It then follows from another change, or from a
  /// concurrent change of the base zone.
  public boolean isInherited(RRsetChange change, ZoneVersion text) {
    int type = NoteKind.recordType(change.type());
    return !Soa.isOfSerialAlone(change)
        && OverlayRules.isInherited(version().orElseThrow(), change.owner(), type)
        && OverlayRules.isInherited(text, change.owner(), type);
  }

  /// Whether the zone does not exist yet, so that the import would create it.
  public boolean isNew() {
    return lease.isEmpty();
  }

  /// The zone's current SOA serial, or 0 if the zone does not exist.
  public int serial() {
    return lease.map(held -> held.get().serial()).orElse(0);
  }

  /// The last serial that secondary servers might have for this zone, even if the zone was deleted.
  /// Empty if no earlier version is known.
  public OptionalInt lastSerial() {
    return isNew()
        ? precedingSerial.stream().mapToInt(Integer::intValue).findFirst()
        : OptionalInt.of(serial());
  }

  /// Whether this node has learned of a deleted zone of this name since the state was captured.
  boolean hasMissedDeletion() {
    return state
        .deletedSerial(zone)
        .filter(last -> !deletedSerial.equals(Optional.of(last)))
        .isPresent();
  }

  /// Returns the serial that the zone gets if the imported zone file has the given serial.
  public int serialAfter(int ofText) {
    var last = lastSerial();
    return last.isEmpty() ? ofText : store.serialAfter(last.getAsInt(), ofText);
  }

  /// Merges the imported zone with the RRsets of other writers, in exchange for the caller's
  /// reference.
  ZoneVersion merge(ZoneVersion text, ZoneAnnotations annotations) {
    var merged =
        version()
            .map(current ->
                isZoneStream
                    ? foreign.addToRestored(text, current)
                    : foreign.addTo(text, current, annotations))
            .orElse(text);
    return annotations.applyTo(merged, foreign.patterns(), store.hasher());
  }

  /// Returns a rejection if the zone does not meet the preconditions in the import's header.
  public Optional<Refused> rejection(ImportHeader header) {
    if (header.getMustBeNew() && !isNew()) {
      return refused(
          Refused.Kind.ZONE_EXISTS, "the zone already exists, with serial " + serialText(serial()));
    }

    if (header.getOverlay()
        && new DelegationSettings(state.clusterSettings()).of(zone).isPresent()) {
      return refused(
          Refused.Kind.INVALID,
          "an overlay has no delegation of its own; first run "
              + ShellCommand.of("swarmctl zone set", zone, "--no-delegate"));
    }
    if (!header.hasExpectedSerial() || serialIs(header.getExpectedSerial())) {
      return isNew()
          ? ZoneCreationChecks.viewRejection(state.clusterSettings(), zone)
          : Optional.empty();
    }
    return isNew()
        ? refused(Refused.Kind.NO_SUCH_ZONE, "the zone does not exist")
        : refused(
            Refused.Kind.SERIAL,
            "the zone has serial "
                + serialText(serial())
                + ", but serial "
                + serialText(header.getExpectedSerial())
                + " was expected");
  }

  private boolean serialIs(int serial) {
    return !isNew()
        && (serial() == serial
            || Resigning.equivalentSerial(state, zone, serial)
                == Resigning.equivalentSerial(state, zone, serial()));
  }

  private Optional<Refused> refused(Refused.Kind kind, String problem) {
    return Optional.of(Refusals.of(kind, zone, problem, ""));
  }

  public static String serialText(int serial) {
    return Integer.toUnsignedString(serial);
  }

  @Override
  public void close() {
    lease.ifPresent(Lease::close);
    baseZone.ifPresent(Lease::close);
  }

  NameHash hasher() {
    return store.hasher();
  }
}
