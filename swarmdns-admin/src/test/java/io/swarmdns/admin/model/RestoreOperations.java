package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.backup.SavedZoneStreams;
import io.swarmdns.authority.placement.LostZoneNames;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.restore.RestoreOptions;
import io.swarmdns.authority.restore.RestoredDeletions;
import io.swarmdns.authority.restore.RestoredGroup;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The restores of one zone, of a lost placement group and of the whole cluster.
final class RestoreOperations {
  private static final int SERIAL_STEP = 1_000;

  private RestoreOperations() {}

  static void backUp(Step step) throws IOException {
    step.backups.add(ModelBackup.take(step));
  }

  static void restoreZone(Step step) throws Exception {
    var backup = step.pick(step.backups);
    var id = step.zoneId(backup.model().zones::containsKey);
    var saved = backup.model().zone(id);
    var as = id.equals(Model.BASE) && step.oneIn(4) ? Model.OTHER : id;
    var model = step.model;
    var predecessor = Optional.ofNullable(model.deleted.remove(as));
    step.skipIf(saved.isOverlay && !model.zones.containsKey(Model.BASE));
    if (!model.zones.containsKey(as)) {
      var created = new ModelZone();
      created.isOverlay = saved.isOverlay;
      created.group = saved.isOverlay ? model.zone(Model.BASE).group : saved.group;
      predecessor.ifPresent(last -> {
        created.isPrivate = last.isPrivate;
        created.isSigned = last.isSigned && as.equals(id);
        created.hasOwnPool = last.hasOwnPool && as.equals(id);
      });
      model.zones.put(as, created);
    }
    var zone = model.zone(as);
    step.skipIf(zone.isOverlay && !saved.isOverlay);
    step.mustRefuseIf(zone.isSecondary || zone.isOverlay != saved.isOverlay);
    var present = Map.copyOf(zone.timed);
    zone.copyContent(saved);
    if (!as.equals(id)) {
      TimedOperations.dropFromCopy(step, id, zone);
    } else if (step.before.zones.containsKey(id)) {
      zone.timed.replaceAll((key, it) -> it.equals(present.get(key)) ? it : it.held());
    }
    zone.rrsets.replaceAll((key, rrset) ->
        key.type().equals("ALIAS") && !as.equals(id)
            ? rrset.withRecords(Set.of(Model.TARGET + "." + as))
            : rrset);
    if (saved.isPrivate
        || wasLastPrivate(step.before, id)
        || (zone.isOverlay && model.zone(Model.BASE).isPrivate)) {
      model.makePrivate(as);
    }
    step.note(id + " as " + as + " from backup " + step.backups.indexOf(backup));
    try (var group = backup.open(saved.group, Set.of(ZoneId.parse(id)));
        var version = group.lease(ZoneId.parse(id)).orElseThrow()) {
      var stream =
          new SavedZoneStreams(ZoneId.parse(as), step.cluster.settings())
              .of(version.get(), backup.settings());
      step.submit(
          as,
          () ->
              step.sendStream(
                  step.at.header(as).setRestoreKeys(as.equals(id)).setGroup(zone.group), stream));
    }
  }

  private static Optional<ModelZone> last(Model model, String id) {
    return Optional.ofNullable(model.zones.getOrDefault(id, model.deleted.get(id)));
  }

  private static boolean wasLastPrivate(Model model, String id) {
    return last(model, id).filter(zone -> zone.isPrivate).isPresent();
  }

  /// Follows `swarmctl group recover --from-backup`.
  static void restoreLostGroup(Step step) throws Exception {
    var lost =
        Model.ZONES.stream()
            .filter(id ->
                step.model.zones.containsKey(id)
                    && step.model.zone(id).group == ModelCluster.LAST_GROUP)
            .toList();
    step.skipIf(lost.isEmpty());

    var backup = ModelBackup.take(step);
    step.cluster.loseLastGroup();
    var at = step.cluster.node(step.at.name).node;
    at.context
        .settings()
        .change("test", now -> Optional.of(new LostZoneNames(now, lost).release()));
    step.model.deleted.values().stream()
        .filter(zone -> zone.group == ModelCluster.LAST_GROUP)
        .forEach(zone -> zone.group = ModelZone.LOST_GROUP);
    for (var id : lost) {
      step.model.zone(id).versions.clear();
      if (step.model.zone(id).isSecondary) {
        step.model.zone(id).rrsets.replaceAll((_, rrset) -> rrset.withUpdateMark(false));
      }
      step.cluster.runJobs();
      // A job may already have transferred a secondary zone again.
      boolean isMissing = !step.model.zone(id).isSecondary;
      if (isMissing) {
        assertEquals(
            step.model.zone(id).isPrivate || !ZoneId.parse(id).isInDefaultView(),
            at.state.settings().get(Kind.LOST_ZONE, id).isPresent(),
            id + " is marked as lost");
      }

      try (var group = backup.open(ModelCluster.LAST_GROUP, Set.of(ZoneId.parse(id)));
          var version = group.lease(ZoneId.parse(id)).orElseThrow()) {
        var stream =
            new SavedZoneStreams(ZoneId.parse(id), step.cluster.settings())
                .ofLost(version.get(), version.get().serial() + SERIAL_STEP, backup.settings());
        var header =
            at.header(id)
                .setLost(true)
                .setRestoreKeys(true)
                .setGroup(ModelCluster.LAST_GROUP)
                .setReportWarnings(true);
        var outcome =
            PreviewComparison.send(
                    () -> at.planStream(header, stream), () -> at.streamReplies(header, stream))
                .checkedOutcome();
        assertTrue(outcome.hasCommitted(), outcome::toString);
        if (isMissing) {
          assertEquals(Optional.empty(), at.state.settings().get(Kind.LOST_ZONE, id));
        }

        if (step.model.zone(id).isSecondary
            && !version.get().isSigned()
            && !RecoverySerials.controlsSerial(step.cluster.settings(), version.get())) {
          try (var restored = step.cluster.lease(id)) {
            assertEquals(
                version.get().serial(), restored.get().serial(), "the primary server's serial");
          }
        }
      }
    }
  }

  /// Restores the newest state or an earlier one. Privacy and DNSSEC keys keep their newest state.
  static void restoreCluster(Step step) throws Exception {
    var backup =
        step.oneIn(2)
            ? ModelBackup.take(step)
            : step.pick(
                step.backups,
                each ->
                    !each.model().followsCatalog
                        && each.model().zones.values().stream()
                            .noneMatch(zone -> zone.isSecondary));
    // The model does not track which of several zones of one name had which keys.
    step.skipIf(
        step.backups.contains(backup)
            && step.before.everDeletedWithKeys.stream()
                .anyMatch(id -> last(step.before, id).filter(zone -> zone.isSigned).isEmpty()));
    step.note("backup " + step.backups.indexOf(backup));
    step.cluster.replace(merge(backup, step.cluster));
    step.backups.clear();
    step.at = step.cluster.node("n1").node;
    step.cluster.settle(backup.model().downTarget);
    ClusterOperations.cleanUp(step); // Marks the zones that have become private after the backup.

    var model = backup.model().copy();
    step.model = model;
    model.drains = step.before.drains;
    model.guardedDeletions = step.before.guardedDeletions;
    model.zones.values().forEach(zone -> zone.protection = zone.protection.withSuspended(Set.of()));
    model.zones.forEach(
        (id, zone) -> zone.drains = step.before.zones.getOrDefault(id, new ModelZone()).drains);
    model.everDeletedWithKeys.addAll(step.before.everDeletedWithKeys);
    for (var id : Model.ZONES) {
      last(model, id)
          .ifPresent(zone -> {
            zone.group = Math.min(zone.group, 0);
            zone.isPrivate |= wasLastPrivate(step.before, id);
            zone.isSigned = last(step.before, id).filter(newest -> newest.isSigned).isPresent();
          });
    }
    model
        .overlayOf(Model.BASE)
        .ifPresent(overlay -> overlay.isPrivate |= model.zone(Model.BASE).isPrivate);
    for (var sample : SettingSamples.ALL) {
      var key = sample.setting().getKey();
      model.settings.compute(
          key,
          (_, saved) ->
              switch (sample.restored()) {
                case AS_SAVED -> saved;
                case NEWEST -> step.before.settings.get(key);
                case NEVER -> null;
              });
    }
  }

  static ByteString merge(ModelBackup backup, ModelCluster cluster) throws IOException {
    var groups = new ArrayList<RestoredGroup>();
    long nowMillis = cluster.holder().node.context.clock().millis();
    for (int group : backup.logs().keySet()) {
      groups.add(backup.open(group, Set.of()));
    }
    var zones =
        groups.stream().flatMap(group -> group.zones().stream()).collect(Collectors.toSet());
    int raised = (int) cluster.nextPrimarySerial();
    try (var deleted = new RestoredDeletions(groups, zones, nowMillis);
        var out = ByteString.newOutput()) {
      var options =
          new RestoreOptions(
              (_, serial) -> Math.max(raised, serial + SERIAL_STEP),
              nowMillis,
              "restore",
              "",
              List.of(),
              setting -> setting);
      SnapshotStreams.merge(
          groups.stream().map(group -> new SnapshotStreams.Source(group, group.zones())).toList(),
          deleted,
          groups.getFirst().settings(),
          cluster.settings(),
          options,
          1,
          out);
      return out.toByteString();
    } finally {
      groups.forEach(RestoredGroup::close);
    }
  }
}
