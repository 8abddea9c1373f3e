package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.MovedOutcomes;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reserves and releases the names of a placement group's zones. A name is reserved in the
/// cluster-wide settings before its zone is created, and released after the zone is deleted. This
/// ensures that no zone is in two groups, and that every node knows the group of each zone. Zones
/// in group 0 need no reservation, because all nodes hold them.
///
/// While a zone is being created, the reservation records the ID of the creating request, so that a
/// retry of that request can use the reservation. Other nodes do not relay queries for the zone
/// until the creation is complete. If a node fails partway, [OrphanCleaner] cleans up later.
///
/// A retry goes to the group that has the zone's name at that time, so the outcomes of requests
/// follow the name: to group 0 at its release, and from there at its next reservation. Thread-safe.
///
/// @param rootGroup placement group 0
/// @param settings the writer for the cluster-wide settings
public record ZoneNameRegistry(
    GroupContext group, GroupContext rootGroup, SettingsWriter settings) {

  private static final Logger LOG = LoggerFactory.getLogger(ZoneNameRegistry.class);

  /// Submits an edit and returns its outcome.
  @FunctionalInterface
  interface Work {
    EditOutcome run() throws InterruptedException;
  }

  /// The zone names that an edit creates or deletes.
  ///
  /// @param request the request ID
  /// @param created the zones that the edit creates
  /// @param removed the zones that the edit deletes
  /// @param fromPrimary whether the edit comes from a primary server, which is the only permitted
  ///   source of a secondary zone
  private record NameChange(
      String author,
      ByteString request,
      boolean fromPrimary,
      Set<ZoneId> created,
      Set<ZoneId> removed) {
    boolean isEmpty() {
      return created.isEmpty() && removed.isEmpty();
    }

    List<ZoneId> all() {
      return Stream.concat(created.stream(), removed.stream()).toList();
    }

    /// Whether the name is reserved for this request.
    boolean owns(PlacedZone placed) {
      return placed.getMaker().equals(request);
    }
  }

  private NameChange change(SubmitRequest edit) {
    var made = new HashSet<ZoneId>();
    var removed = new HashSet<ZoneId>();
    for (var zone : edit.getChangeset().getZonesList()) {
      if (zone.hasRemove()) {
        ZoneLocator.parseOrigin(zone.getOrigin()).ifPresent(removed::add);
      } else if (zone.hasCreate() || zone.hasReplace() || zone.hasOverlay()) {
        ZoneLocator.parseOrigin(zone.getOrigin())
            .filter(id -> isNew(id, edit))
            .ifPresent(made::add);
      }
    }
    return new NameChange(
        edit.getAuthor(), edit.getChangeset().getRequestId(), edit.getFromPrimary(), made, removed);
  }

  /// Whether the edit would create the zone, or an earlier attempt of the same request has created
  /// it.
  private boolean isNew(ZoneId zone, SubmitRequest edit) {
    return group.store().current().get(zone) == null
        || placed(zone).getMaker().equals(edit.getChangeset().getRequestId());
  }

  /// Whether the edit must go through [#submit], which blocks. Other edits can be sent to the
  /// leader directly.
  public boolean needsReservation(SubmitRequest edit) {
    var change = change(edit);
    return !change.isEmpty()
        && (group.number() != 0
            || edit.getNewZoneSettingsCount() > 0
            || change.all().stream().anyMatch(lifetimes()::hasSettings)
            || change.created().stream().anyMatch(privacy()::isPrivate)
            || !ZonePrivacy.privateZones(edit).isEmpty()
            || !PendingSignings.of(settings, edit, change.created()).isEmpty());
  }

  ZonePrivacy privacy() {
    return new ZonePrivacy(group, settings);
  }

  ZoneLifetimes lifetimes() {
    return new ZoneLifetimes(rootGroup, settings);
  }

  /// Returns the warnings about the zones that an edit creates.
  public List<String> warnings(SubmitRequest edit) {
    var cluster = rootGroup.state().settings();
    var created = change(edit).created();
    var ofKeys =
        created.stream()
            .filter(_ -> !edit.getRestoresKeys())
            .map(zone -> new DeletedZoneKeys(cluster, zone).warning())
            .filter(warning -> !warning.isEmpty());
    var ofPrivacy =
        privacy().published(edit, created).stream().map(ZonePrivacy::publicationWarning);
    return Stream.concat(ofKeys, ofPrivacy).toList();
  }

  /// Sends an edit to the group's leader, reserving and releasing zone names as needed. Blocks.
  public EditOutcome submit(SubmitRequest edit) throws InterruptedException {
    return withNames(edit, () -> Submissions.await(group.leader().submit(edit)));
  }

  /// Reserves the zone names that an edit needs and runs the edit. Afterwards, marks the new zones
  /// as created, and releases the names that are no longer needed. The settings of each name are
  /// reconciled before and after the edit; see [ZoneLifetimes], [ZonePrivacy], [NewZoneSettings]
  /// and [PendingSignings]. Blocks.
  ///
  /// @param edit identifies the affected zones; their content can be sent separately
  EditOutcome withNames(SubmitRequest edit, Work work) throws InterruptedException {
    var change = change(edit);
    var lifetimes = lifetimes();
    for (var zone : edit.getRestoresKeys() || edit.getLost() ? List.<ZoneId>of() : change.all()) {
      var refused = lifetimes.reconcile(change.author(), zone);
      if (refused.isPresent()) {
        return new EditOutcome.Rejected(refused.get());
      }
    }
    var signings = PendingSignings.of(settings, edit, change.created());
    var notStored = signings.store();
    if (notStored.isPresent()) {
      return new EditOutcome.Rejected(notStored.get());
    }
    var warnings = warnings(edit);
    Work configured = () -> new NewZoneSettings(settings, edit).create(work);
    Work reserved =
        group.number() == 0 || change.isEmpty()
            ? configured
            : () -> withReservation(change, configured);
    var outcome = privacy().create(edit, change.created(), reserved);
    if (outcome instanceof EditOutcome.Committed committed) {
      warnings.forEach(LOG::warn);
      for (var zone : change.all().stream().filter(lifetimes::hasSettings).toList()) {
        if (group.number() == 0) {
          settings.awaitApplied(committed.index());
        }
        // After a failure, OrphanCleaner or the next creation of the zone repeats this step.
        var _ = lifetimes.reconcile(change.author(), zone);
      }
      return signings.report(committed);
    }
    if (outcome instanceof EditOutcome.Rejected(var reason) && isFinal(reason)) {
      signings.withdraw();
    }
    return outcome;
  }

  private EditOutcome withReservation(NameChange change, Work work) throws InterruptedException {
    var before = new HashMap<ZoneId, PlacedZone>();
    for (var zone : change.removed()) {
      before.put(zone, placed(zone));
      if (isMoving(zone) && group.earlierOutcome(change.request()).isEmpty()) {
        // The leader may know that the move has ended, but this node could not release the name.
        return new EditOutcome.Rejected(ZoneMessages.moving(zone));
      }
    }
    var refused = reserve(change);
    if (refused.isPresent()) {
      return new EditOutcome.Rejected(refused.get());
    }
    var outcome = work.run();
    switch (outcome) {
      case EditOutcome.Committed(long index, var zones, boolean repeated) -> {
        // Do not release names on a retry, because a zone that the request deleted might have been
        // created again in the meantime.
        if (!repeated && !change.removed().isEmpty()) {
          // The release stores the last serials, which are known once the deletion is applied.
          groupSettings().awaitApplied(index);
          release(
              change.author(), removedZones(zones), (zone, now) -> now.equals(before.get(zone)));
        }
        if (repeated && !change.created().isEmpty()) {
          // A zone that the first attempt created may have been deleted since.
          group.catchUp();
          release(
              change.author(),
              change.created(),
              (zone, now) -> change.owns(now) && !group.state().has(zone));
        }
        return publish(change).<EditOutcome>map(EditOutcome.Unknown::new).orElse(outcome);
      }
      case EditOutcome.Rejected(var reason) when isFinal(reason) ->
          release(change.author(), change.created(), (_, now) -> change.owns(now));
      case EditOutcome.Rejected _, EditOutcome.NotLeader _, EditOutcome.Unknown _ -> {}
    }
    return outcome;
  }

  /// Builds the setting that records the placement of a zone.
  static Setting setting(ZoneId zone, PlacedZone placed) {
    var key = Settings.key(Kind.PLACED_ZONE, zone.toString());
    return Setting.newBuilder().setKey(key).setPlacedZone(placed).build();
  }

  private PlacedZone placed(ZoneId zone) {
    return rootGroup.state().settings().placedZone(zone);
  }

  boolean isMoving(ZoneId zone) {
    return rootGroup.state().settings().isMoving(zone);
  }

  private static Collection<ZoneId> removedZones(Collection<ZoneSerial> zones) {
    return zones.stream()
        .filter(ZoneSerial::getRemoved)
        .map(zone -> ZoneId.parse(zone.getOrigin()))
        .toList();
  }

  /// Marks the new zones as created in the cluster-wide settings, so that other nodes relay queries
  /// for them. On failure, returns the reason, and the client must retry the request.
  private Optional<String> publish(NameChange change) throws InterruptedException {
    return settings.tryChange(
                change.author(), now -> publishChange(now, change.created(), change::owns))
            instanceof SettingsWriter.Outcome.Failed(var _, var reason)
        ? Optional.of("the zone was created, but other nodes have not been informed yet: " + reason)
        : Optional.empty();
  }

  /// Builds the settings change that marks the given zones as created. A zone is skipped unless its
  /// name reservation matches `taken`.
  static Optional<SettingsChange.Builder> publishChange(
      Settings now, Collection<ZoneId> zones, Predicate<PlacedZone> taken) {
    var next = SettingsChange.newBuilder();
    for (var zone : zones) {
      now.get(Kind.PLACED_ZONE, zone)
          .filter(setting -> taken.test(setting.getPlacedZone()))
          .ifPresent(setting ->
              next.addExpected(setting)
                  .addSet(
                      setting.toBuilder()
                          .setPlacedZone(setting.getPlacedZone().toBuilder().clearMaker())));
    }
    return next.getSetCount() == 0 ? Optional.empty() : Optional.of(next);
  }

  /// Whether a retry of the rejected request would be rejected too, so that the zone names reserved
  /// for the request can be released. Returns false for ZONE_EXISTS, because the name of an
  /// existing zone must stay reserved.
  private static boolean isFinal(Refused reason) {
    return switch (reason.getKind()) {
      case KIND_UNSPECIFIED,
          UNRECOGNIZED,
          ZONE_EXISTS,
          NO_LEADER,
          OVERLOADED,
          DISK_FULL,
          HEAP_FULL,
          STALE,
          MOVING ->
          false;
      case NO_SUCH_ZONE,
          PRECONDITION,
          SERIAL,
          MALFORMED,
          INVALID,
          FOLLOWS_FILE,
          HAS_PRIMARY,
          NOT_ALLOWED,
          TOO_LARGE,
          NO_SUCH_SERIAL,
          OTHER_GROUP,
          GUARDED,
          INTERNAL,
          EXPIRED ->
          true;
    };
  }

  /// Reserves the names of new zones. Returns the reason for a failure, or empty on success.
  private Optional<Refused> reserve(NameChange change) throws InterruptedException {
    for (var zone : change.created()) {
      var follows =
          change.fromPrimary()
              ? Optional.<Refused>empty()
              : ZoneFileRules.rejection(rootGroup.state(), zone, "");
      if (follows.isPresent()) {
        return follows;
      }
    }
    var failure = retryable(settings.tryChange(change.author(), now -> reserveChange(now, change)));
    if (failure.isPresent()) {
      return failure;
    }
    for (var zone : change.created()) {
      // Check group 0 for a zone of the same name. Any such zone that was created before the
      // reservation is visible by now, and the reservation prevents later ones.
      boolean exists = rootGroup.store().current().get(zone) != null;
      if (exists || !change.owns(placed(zone))) {
        release(change.author(), change.created(), (_, now) -> change.owns(now));
        return Optional.of(
            Refusals.of(
                Refused.Kind.ZONE_EXISTS,
                zone,
                "the zone already exists, or another request is currently creating it",
                ""));
      }
    }
    var reused =
        change.created().stream()
            .filter(zone -> group.state().deletedSerial(zone).isPresent())
            .toList();
    return retryable(adopt(groupSettings(), change.author(), rootGroup.state().outcomesOf(reused)));
  }

  /// If the outcome is unknown, a retry of the same request finds the change or makes it again.
  private static Optional<Refused> retryable(SettingsWriter.Outcome outcome) {
    return outcome instanceof SettingsWriter.Outcome.Failed failed
        ? Optional.of(
            failed.retryable(ZoneId.of(DomainName.ROOT), "cannot reserve the zone's name"))
        : Optional.empty();
  }

  private SettingsWriter groupSettings() {
    return new SettingsWriter(group.leader(), group.state(), group.log(), settings.random());
  }

  private static SettingsWriter.Outcome adopt(
      SettingsWriter target, String author, List<MovedOutcomes> parts) throws InterruptedException {
    for (var part : parts) {
      var change = SettingsChange.newBuilder().addMovedOutcomes(part);
      if (target.tryChange(author, _ -> Optional.of(change))
          instanceof SettingsWriter.Outcome.Failed failed) {
        return failed;
      }
    }
    return new SettingsWriter.Outcome.Committed();
  }

  private Optional<SettingsChange.Builder> reserveChange(Settings now, NameChange change) {
    var next = SettingsChange.newBuilder();
    for (var zone : change.created()) {
      if (!now.placedZones().containsKey(zone)) {
        var placed = PlacedZone.newBuilder().setGroup(group.number()).setMaker(change.request());
        var setting = setting(zone, placed.build());
        next.addAbsent(setting.getKey())
            .addAbsent(Settings.key(Kind.FOLLOWED_ZONE, zone.toString()))
            .addSet(setting);
      } // otherwise the caller checks who owns the name
    }
    return next.getSetCount() == 0 ? Optional.empty() : Optional.of(next);
  }

  /// Releases reserved names. If this fails, [OrphanCleaner] releases the names later. If a move
  /// has begun since a zone's deletion, the [ZoneMove] releases the name.
  SettingsWriter.Outcome release(
      String author, Collection<ZoneId> zones, BiPredicate<ZoneId, PlacedZone> ours)
      throws InterruptedException {
    if (zones.isEmpty()) {
      return new SettingsWriter.Outcome.Committed();
    }
    var deleted = zones.stream().filter(id -> group.state().deletedZone(id).isPresent()).toList();
    var parts = group.state().outcomesOf(deleted);
    // The only part usually shares the entry of the release.
    int separate = Math.max(0, parts.size() - 1);
    if (adopt(settings, author, parts.subList(0, separate))
        instanceof SettingsWriter.Outcome.Failed failed) {
      return failed;
    }
    var last = parts.subList(separate, parts.size());
    return settings.tryChange(
        author, now -> releaseChange(now, zones, ours).map(it -> it.addAllMovedOutcomes(last)));
  }

  /// Builds the settings change that releases zone names, and stores the last serials of deleted
  /// zones.
  private Optional<SettingsChange.Builder> releaseChange(
      Settings now, Collection<ZoneId> zones, BiPredicate<ZoneId, PlacedZone> ours) {
    var next = SettingsChange.newBuilder();
    for (var id : zones) {
      now.get(Kind.PLACED_ZONE, id)
          .filter(setting -> ours.test(id, setting.getPlacedZone()))
          .ifPresent(setting -> {
            next.addExpected(setting).addRemove(setting.getKey());
            group
                .state()
                .deletedZone(id)
                // An earlier deletion must not replace the serial of a later one in another group.
                .filter(zone -> group.state().deletedSerial(id).equals(Optional.of(zone.serial())))
                .map(zone -> DeletedZoneSerials.setting(group.number(), zone, zone.serial()))
                .ifPresent(next::addSet);
          });
    }
    return next.getRemoveCount() == 0 ? Optional.empty() : Optional.of(next);
  }
}
