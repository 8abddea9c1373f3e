package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.ZoneCreationChecks;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.PrivateZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Makes the zones of a placement group private or public. A private zone has a mark in its content
/// and, for the nodes that do not hold the zone, a `PRIVATE_ZONE` setting in group 0. Either one
/// makes the zone private.
///
/// The two can be in different logs. The setting is therefore written before the mark and removed
/// after it, so that an interrupted operation leaves the zone private. The setting outlasts a
/// deletion, so that the history stays hidden and a restored zone is private again. Thread-safe;
/// the methods block.
///
/// @param settings the writer for the cluster-wide settings
public record ZonePrivacy(GroupContext group, SettingsWriter settings) {
  /// Returns the setting that declares a zone private.
  public static Setting setting(ZoneId zone) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.PRIVATE_ZONE, zone.toString()))
        .setPrivateZone(PrivateZone.getDefaultInstance())
        .build();
  }

  /// Whether this node knows the zone as private.
  public boolean isPrivate(ZoneId zone) {
    return cluster().isPrivate(zone) || hasMark(zone);
  }

  private Settings cluster() {
    return settings.state().settings();
  }

  private boolean hasMark(ZoneId id) {
    var zone = group.store().current().get(id);
    return zone != null && zone.current().isPrivate();
  }

  /// Makes a zone private. A secondary zone that awaits its first transfer gets its mark then, and
  /// a moving zone gets its mark when it has arrived. If the leader lacks the setting, which is
  /// also reported as `MOVING`, [OrphanCleaner] adds the mark. The setting suffices meanwhile.
  public EditOutcome makePrivate(String author, ZoneId zone) throws InterruptedException {
    var failure = addSetting(author, zone);
    if (failure.isPresent()) {
      return new EditOutcome.Rejected(failure.get());
    }
    var outcome = submit(request(author, "made private", zone).setPrivate(true), zone);
    return outcome instanceof EditOutcome.Rejected(var refused)
            && refused.getKind() == Refused.Kind.MOVING
        ? unchanged()
        : outcome;
  }

  /// Adds the mark to a zone that was made private during its move. After a failure,
  /// [OrphanCleaner] adds the mark.
  void completeAfterMove(String author, ZoneId zone) throws InterruptedException {
    if (cluster().isPrivate(zone) && !hasMark(zone)) {
      var _ = makePrivate(author, zone);
    }
  }

  public EditOutcome makePublic(String author, ZoneId zone) throws InterruptedException {
    if (cluster().isMoving(zone)) { // The move would take the zone for an incomplete private one.
      return isPrivate(zone) ? new EditOutcome.Rejected(ZoneMessages.moving(zone)) : unchanged();
    }
    var outcome = submit(request(author, "made public", zone).setPrivate(false), zone);
    var failure =
        outcome instanceof EditOutcome.Committed
            ? removeSetting(author, zone)
            : Optional.<Refused>empty();
    return failure.<EditOutcome>map(EditOutcome.Rejected::new).orElse(outcome);
  }

  private SubmitRequest.Builder request(String author, String comment, ZoneId zone) {
    return Submissions.request(author, comment, zone, ZoneEdit.newBuilder(), settings.random())
        .setLive(true);
  }

  private EditOutcome submit(SubmitRequest.Builder request, ZoneId zone)
      throws InterruptedException {
    if (group.state().has(zone)) {
      return Submissions.await(group.leader().submit(request.build()));
    }
    boolean hasLeft = cluster().placedZone(zone).getGroup() != group.number();
    return hasLeft ? new EditOutcome.Rejected(ZoneMessages.moving(zone)) : unchanged();
  }

  private EditOutcome unchanged() {
    return new EditOutcome.Committed(group.state().position().index(), List.of(), false);
  }

  /// Runs an edit that creates zones. Declares the private zones first, and afterwards removes the
  /// settings that deleted private zones have left for the names of the public zones.
  EditOutcome create(SubmitRequest edit, Set<ZoneId> created, ZoneNameRegistry.Work work)
      throws InterruptedException {
    var declared = new ArrayList<ZoneId>();
    var refused = declare(edit, created, declared);
    var outcome = refused.isPresent() ? new EditOutcome.Rejected(refused.get()) : work.run();
    if (outcome instanceof EditOutcome.Rejected) {
      removeUnusedSettings(edit.getAuthor(), declared);
    } else if (outcome instanceof EditOutcome.Committed committed) {
      var published = published(edit, created);
      var inViews =
          created.stream()
              .filter(zone -> !zone.isInDefaultView() && isPrivate(ZoneId.of(zone.origin())))
              .toList();
      if (!published.isEmpty() || !inViews.isEmpty()) {
        new SettingsWriter(group.leader(), group.state(), group.log(), settings.random())
            .awaitApplied(committed.index());
      }
      for (var overlay : inViews.stream().filter(this::hasMark).toList()) {
        // The overlay has inherited the mark. After a failure, OrphanCleaner adds the setting.
        var _ = addSetting(edit.getAuthor(), overlay);
      }
      if (!removeUnusedSettings(edit.getAuthor(), published)) {
        return new EditOutcome.Unknown(
            "the zone was created, but may still be private; run swarmctl zone set ZONE --public");
      }
    }
    return outcome;
  }

  /// Writes the missing settings of the private zones that an edit creates.
  ///
  /// @param declared receives the zones whose settings were written
  private Optional<Refused> declare(SubmitRequest edit, Set<ZoneId> created, List<ZoneId> declared)
      throws InterruptedException {
    for (var zone : privateZones(edit)) {
      // The leader rejects the creation of a zone that awaits a transfer.
      if (created.contains(zone) && !isPrivate(zone) && cluster().primarySource(zone).isEmpty()) {
        var denied = ZoneCreationChecks.privateScopeRejection(edit, zone);
        var refused = denied.isPresent() ? denied : addSetting(edit.getAuthor(), zone);
        if (refused.isPresent()) {
          return refused;
        }
        declared.add(zone);
      }
    }
    return Optional.empty();
  }

  /// Returns the zones that an edit requests to be private.
  static List<ZoneId> privateZones(SubmitRequest edit) {
    return zones(edit, ZoneEdit::getPrivate);
  }

  private static List<ZoneId> zones(SubmitRequest edit, Predicate<ZoneEdit> condition) {
    return edit.getChangeset().getZonesList().stream()
        .filter(condition)
        .flatMap(zone -> ZoneLocator.parseOrigin(zone.getOrigin()).stream())
        .toList();
  }

  /// Returns the public zones that an administrator creates under the names of private zones.
  List<ZoneId> published(SubmitRequest edit, Set<ZoneId> created) {
    return created.stream()
        .filter(_ -> !edit.getFromPrimary() && edit.getFileAt().isEmpty())
        .filter(zone -> cluster().isPrivate(zone) && !privateZones(edit).contains(zone))
        .filter(zone ->
            !isPrivate(ZoneId.of(zone.origin()))
                || !zones(edit, ZoneEdit::hasOverlay).contains(zone))
        .toList();
  }

  /// Returns the warning for a public zone that succeeds a deleted private zone.
  static String publicationWarning(ZoneId zone) {
    return ("%s was private when it was deleted, but the new zone and its history are public;"
            + " to change that, run swarmctl zone set %1$s --private")
        .formatted(ShellCommand.word(zone));
  }

  /// Skips the zones that another request has made private in the meantime.
  ///
  /// @return whether the settings were removed
  private boolean removeUnusedSettings(String author, List<ZoneId> zones)
      throws InterruptedException {
    boolean removed = true;
    for (var zone : zones) {
      if (!hasMark(zone) && cluster().primarySource(zone).isEmpty()) {
        removed &= removeSetting(author, zone).isEmpty();
      }
    }
    return removed;
  }

  /// Declares a zone private, without marking it. Returns the reason for a failure.
  public Optional<Refused> addSetting(String author, ZoneId zone) throws InterruptedException {
    return cluster().isPrivate(zone)
        ? Optional.empty()
        : commit(author, zone, SettingsChange.newBuilder().addSet(setting(zone)));
  }

  private Optional<Refused> removeSetting(String author, ZoneId zone) throws InterruptedException {
    return cluster().isPrivate(zone)
        ? commit(author, zone, SettingsChange.newBuilder().addRemove(setting(zone).getKey()))
        : Optional.empty();
  }

  private Optional<Refused> commit(String author, ZoneId zone, SettingsChange.Builder change)
      throws InterruptedException {
    return settings.tryChange(author, _ -> Optional.of(change))
            instanceof SettingsWriter.Outcome.Failed failed
        ? Optional.of(failed.retryable(zone, "cannot record whether the zone is private"))
        : Optional.empty();
  }

  /// Returns the group's zones that have only the mark or only the setting, as after an interrupted
  /// operation or a restore. [#makePrivate] repairs them.
  Set<ZoneId> incomplete() {
    var cluster = cluster();
    var declared =
        cluster.all(Kind.PRIVATE_ZONE).stream()
            .map(setting -> ZoneId.parse(setting.getKey().getName()))
            .collect(Collectors.toSet());
    return group.store().current().zones().stream()
        .filter(zone -> zone.current().isPrivate() != declared.contains(zone.id()))
        .map(Zone::id)
        .filter(zone -> cluster.placedZone(zone).getGroup() == group.number())
        .filter(group.state()::has)
        .collect(Collectors.toSet());
  }
}
