package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// The operations that create, replace, move or delete a zone, or change its settings.
final class ZoneOperations {
  private ZoneOperations() {}

  static String apex(long serial) {
    return "@ 60 SOA ns.example. hostmaster.example. %d 72000 3600 1209600 60\n@ 60 NS ns.example.\n"
        .formatted(serial);
  }

  /// Draws the content of a zone file, which keeps about half of the present RRsets.
  private static ModelZone file(Step step, String id, Predicate<RRsetKey> isAllowed) {
    var file = new ModelZone();
    for (var key : Model.keys(id)) {
      var records = step.records(key);
      boolean isNew = step.oneIn(key.isSource() ? 8 : 3);
      boolean isKept = step.oneIn(2);
      var old = step.model.get(id, key);
      if (isAllowed.test(key) && (isNew || (isKept && old.exists()))) {
        file.rrsets.put(key, ModelRRset.NONE.withRecords(isNew ? records : old.records()));
        if (file.hasConflict()) {
          file.rrsets.remove(key);
        }
      }
    }
    return file;
  }

  private static String text(Step step, ModelZone file, long serial) {
    var text = new StringBuilder();
    file.rrsets.forEach((key, rrset) ->
        rrset
            .records()
            .forEach(
                data -> text.append("%s 60 %s %s\n".formatted(key.owner(), key.type(), data))));
    step.note("serial " + serial + " " + file.rrsets);
    return apex(serial) + text;
  }

  static void create(Step step) throws Exception {
    var id =
        step.zoneId(each ->
            !step.model.zones.containsKey(each)
                && (!each.equals(Model.IN_VIEW) || step.model.zones.containsKey(Model.BASE)));
    var zone = new ModelZone();
    zone.isPrivate = step.oneIn(6);
    zone.group = step.random.nextInt(ModelCluster.LAST_GROUP + 1);
    zone.isOverlay = id.equals(Model.IN_VIEW) && !step.oneIn(4);
    step.model.zones.put(id, zone);
    step.model.deleted.remove(id);
    var privacy = "private: " + zone.isPrivate;
    if (zone.isOverlay) {
      zone.group = step.model.zone(Model.BASE).group;
      zone.isPrivate |= step.model.zone(Model.BASE).isPrivate;
      step.edit(id, "overlay: true " + privacy);
      return;
    }
    zone.copyContent(file(step, id, _ -> true));
    var text = text(step, zone, 1);
    if (step.oneIn(2)) {
      step.edit(
          id,
          "create {text: '%s'} group: %d %s"
              .formatted(text.replace("\n", "\\n"), zone.group, privacy));
    } else {
      step.note(id + " group: " + zone.group + " " + privacy);
      step.importText(step.at.header(id).setGroup(zone.group).setPrivate(zone.isPrivate), text);
    }
  }

  /// An import keeps the notes, the RRsets of UPDATE clients, and the records of timed changes.
  static void importFile(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var file = file(step, id, _ -> true);
    step.note(id);
    var declared = new TreeMap<RRsetKey, ModelRRset>();
    for (var key : Model.keys(id)) {
      var old = step.before.get(id, key);
      var records = file.get(key).records();
      step.skipIf(TimedOperations.affectsImportIndirectly(step.before, id, key, file));
      var timed = step.model.zone(id).timedChanges(key);
      for (var change : timed) {
        declared.put(key, file.get(key));
        records = old.byUpdate() ? old.records() : change.afterImport(records, old.records());
      }
      if (!timed.isEmpty() && records.isEmpty() && file.get(key).exists()) {
        records = old.records(); // No import empties an RRset that its file has.
      }
      var alias = new RRsetKey(key.owner(), "ALIAS");
      if (!timed.isEmpty() && records.equals(old.records())) {
        file.rrsets.put(key, old);
      } else if (old.byUpdate() && !old.exists()) {
        file.rrsets.put(key, old); // A disabled dynamic RRset stays beside any source record.
      } else if (old.byUpdate()
          && key.type().equals("A")
          && step.before.get(id, alias).exists()
          && file.get(alias).exists()) {
        file.rrsets.put(key, old); // Only a new ALIAS record replaces the addresses of an UPDATE.
      } else if (!old.byUpdate()
          || (key.type().equals("A")
              && file.source(key.owner()).isPresent()
              && records.isEmpty())) {
        var next =
            old.withRecords(records)
                .withRestriction(old.isRestricted() && records.equals(old.records()));
        file.rrsets.put(key, next);
        if (step.model.zone(id).isOverlay) {
          step.model
              .zone(id)
              .rrsets
              .compute(key, (_, _) -> isOverride(step.before, key, next) ? next : null);
        } else {
          step.model.put(id, key, next);
        }
      }
    }
    if (step.model.zone(id).isOverlay) {
      step.model.keepAliasesWithAddresses(file);
    }
    step.mustRefuseIf(!declared.isEmpty() && file.hasConflict());
    file.rrsets.putAll(declared);
    var text = text(step, file, 1);
    step.submit(
        id,
        () -> {
          step.previewImport(step.at.header(id), text);
          step.predict(id, step.preview);
          return step.commitImport(step.at.header(id), text);
        });
  }

  /// Returns whether an RRset of a zone file without export comments overrides the base zone.
  private static boolean isOverride(Model model, RRsetKey key, ModelRRset next) {
    var base = model.get(Model.BASE, key);
    var old = model.get(Model.IN_VIEW, key);
    boolean wasOverride = model.zone(Model.IN_VIEW).rrsets.containsKey(key);

    return !next.records().equals(base.records())
        || (next.exists() && !old.exists() && (!wasOverride || key.isSource()))
        || (wasOverride && (next.records().equals(old.records()) || !next.hasSameNotes(base)));
  }

  /// Importing a zone's own export changes nothing.
  static void exportAndImport(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var text = new StringBuilder();
    step.note(id);
    step.at
        .admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(id).build())
        .forEachRemaining(piece -> text.append(piece.getText()));
    step.importText(step.at.header(id), text.toString());
  }

  /// Changing all TTLs and changing them back affects nothing else.
  static void setTtls(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    step.note(id);
    for (int ttlSeconds : List.of(120, 60)) {
      var header =
          step.at
              .header(id)
              .addOverride("locked")
              .setFields(ZoneFields.newBuilder().setTtlSeconds(ttlSeconds));
      var outcome = step.sendImport(header, "");
      assertTrue(
          step.model.zone(id).isOverlay
              ? outcome.hasCommitted()
              : outcome.getCommitted().getZonesCount() > 0,
          outcome::toString);
      step.cluster.settle(step.model.downTarget);
    }
    if (step.model.zone(id).isOverlay) {
      dropEndedOverrides(step, id);
    }
  }

  /// A small import writes the TTL of disabled records like an edit, which ends an override that
  /// hides nothing.
  private static void dropEndedOverrides(Step step, String id) {
    try (var held = step.cluster.lease(id)) {
      for (var key : Set.copyOf(step.model.zone(id).rrsets.keySet())) {
        var owner = DomainName.parse(key.owner() + "." + Model.origin(id));
        var own = step.model.zone(id).get(key);
        if (!own.disabled().isEmpty()
            && OverlayRules.isInherited(
                held.get(), owner, RecordTypes.parse(key.type()).orElseThrow())) {
          step.model.put(id, key, own);
        }
      }
    }
  }

  /// Every zone can be copied, and the copy of a private zone is private.
  static void previewCopy(Step step) throws Exception {
    var id = step.zone(_ -> true);
    step.note(id);
    var first =
        step.at
            .plan(step.at.header("copy.invalid.").setCopyOf(id).setMustBeNew(true), "")
            .getFirst();
    assertTrue(first.getSummary().getZoneIsNew(), first::toString);
    assertEquals(step.model.zone(id).isPrivate, first.getSummary().getPrivate());
  }

  /// Makes a zone a secondary zone, or refreshes one. The serial of a first transfer may be lower
  /// than the zone's.
  static void transfer(Step step) throws Exception {
    var id = step.zoneId(each -> step.model.zones.containsKey(each) && !each.equals(Model.IN_VIEW));
    var zone = step.model.zone(id);
    var file = file(step, id, key -> !key.isSource());
    long serial = !zone.isSecondary && step.oneIn(3) ? 1 : step.cluster.nextPrimarySerial();
    Model.keys(id)
        .forEach(
            key -> step.model.put(id, key, zone.get(key).withRecords(file.get(key).records())));
    // Of the guards, only mass-deletion judges a transfer. GuardsIT covers that refusal.
    var verdict = new GuardVerdict(step.before, step.model, id);
    step.skipIf(verdict.mayRefuse(ModelProtection.MASS_DELETION));
    step.model.guardedDeletions += verdict.deletions();
    if (!zone.timed.isEmpty()) {
      var follow =
          FollowPrimariesRequest.newBuilder()
              .setOrigin(id)
              .addAddresses(step.cluster.primary.address());
      assertThrows(
          StatusRuntimeException.class, () -> step.at.admin().followPrimaries(follow.build()));
      TimedOperations.endAll(step, id);
    }
    step.cluster.primary.serve(id, text(step, file, serial));
    if (zone.isSecondary) {
      step.call(AdminBlockingStub::refreshZone, ZoneRequest.class, "origin: '" + id + "'");
    } else {
      step.call(
          AdminBlockingStub::followPrimaries,
          FollowPrimariesRequest.class,
          "origin: '%s' addresses: '%s'".formatted(id, step.cluster.primary.address()));
    }
    // An RRset that the transfer does not change may keep its UPDATE mark.
    step.cluster.settle(step.model.downTarget);
    try (var held = step.cluster.lease(id)) {
      zone.rrsets.replaceAll((key, rrset) ->
          rrset.withUpdateMark(
              rrset.byUpdate()
                  && held.get()
                      .updated()
                      .contains(
                          DomainName.parse(key.owner() + "." + id),
                          RecordTypes.parse(key.type()).orElseThrow())));
    }
    zone.isSecondary = true;
    zone.ptrSources = Set.of();
    if (serial == 1) {

      zone.versions.clear();
    }
  }

  static void release(Step step) {
    var id = step.zone(zone -> zone.isSecondary);
    step.model.zone(id).isSecondary = false;
    step.previewAndCall(
        AdminBlockingStub::planRelease,
        "",
        AdminBlockingStub::releaseZone,
        ZoneRequest.class,
        "origin: '" + id + "'");
  }

  static void delete(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    step.mustRefuseIf(step.model.overlayOf(id).isPresent());
    step.model.zone(id).hasMetadata = false;
    step.model.zone(id).protection = ModelProtection.NONE;
    step.model.zone(id).drains = Set.of();
    if (step.model.zone(id).isSigned) {
      step.model.everDeletedWithKeys.add(id);
    }
    step.model.deleted.put(id, step.model.zone(id));
    step.model.zones.remove(id);
    step.edit(id, "remove: true");
  }

  static void undelete(Step step) throws Exception {
    undelete(step, step.zoneId(step.model.deleted::containsKey));
  }

  private static void undelete(Step step, String id) throws Exception {
    var zone = Objects.requireNonNull(step.model.deleted.remove(id));
    step.skipIf(zone.group == ModelZone.LOST_GROUP);
    if (zone.isOverlay) {
      step.skipIf(!step.model.zones.containsKey(Model.BASE));
      step.mustRefuseIf(step.model.zone(Model.BASE).group != zone.group);
      zone.isPrivate |= step.model.zone(Model.BASE).isPrivate;
    }
    step.model.zones.put(id, zone);
    step.edit(id, "undelete: true group: " + zone.group);
  }

  /// Moves a zone. Sometimes another client makes it private before its overlay has followed.
  static void move(Step step) throws Exception {
    var id = step.zone(_ -> true);
    var zone = step.model.zone(id);
    zone.group = (zone.group + 1 + step.random.nextInt(2)) % (ModelCluster.LAST_GROUP + 1);
    step.mustRefuseIf(zone.isOverlay);
    step.model.overlayOf(id).ifPresent(overlay -> overlay.group = zone.group);
    var isPending = new AtomicBoolean(step.oneIn(4));
    var meanwhile = new FutureTask<Void>(() -> makePrivateDuringMove(step, id), null);
    for (var each : step.cluster.nodes()) {
      each.node.sleeper =
          _ -> {
            if (isPending.getAndSet(false)) {
              meanwhile.run();
            }
          };
    }
    step.call(
        AdminBlockingStub::moveZone,
        MoveZoneRequest.class,
        "origin: '%s' group: %d".formatted(id, zone.group));
    if (meanwhile.isDone()) {
      meanwhile.get(); // The job would have swallowed a failure.
    }
  }

  private static void makePrivateDuringMove(Step step, String id) {
    step.model.makePrivate(id);
    step.call(
        AdminBlockingStub::setZonePrivacy,
        ZonePrivacyRequest.class,
        "origin: '" + id + "' private: true");
    var served = step.cluster.holder().node.context.served();
    assertTrue(
        step.model.overlayOf(id).isEmpty() || served.isPrivate(ZoneId.parse(Model.IN_VIEW)),
        "the overlay is still public");
  }

  static void togglePrivacy(Step step) throws Exception {
    var id = step.zone(_ -> true);
    var zone = step.model.zone(id);
    if (zone.isPrivate) {
      zone.isPrivate = false;
      step.mustRefuseIf(zone.isOverlay && step.model.zone(Model.BASE).isPrivate);
      step.mustRefuseIf(
          id.equals(Model.REVERSE)
              && Model.keys(id).stream()
                  .anyMatch(key ->
                      !step.model
                          .answer(id, key, Model.Client.STAFF)
                          .equals(step.before.answer(id, key, Model.Client.STAFF))));
    } else {
      step.model.makePrivate(id);
    }
    step.call(
        AdminBlockingStub::setZonePrivacy,
        ZonePrivacyRequest.class,
        "origin: '%s' private: %s".formatted(id, zone.isPrivate));
    if (!zone.isSecondary) {
      HistoryOperations.assertLastChangeIsKept(step, id);
    }
  }

  static void deleteAndUndelete(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    delete(step);
    step.cluster.settle(step.model.downTarget);
    undelete(step, id);
  }

  static void toggleSigning(Step step) {
    var id = step.zone(each -> !each.isOverlay);
    var zone = step.model.zone(id);
    zone.isSigned = !zone.isSigned;
    if (zone.isSigned) {
      step.call(
          AdminBlockingStub::signZone,
          SignZoneRequest.class,
          "origin: '%s' policy: '%s'".formatted(id, step.pick(List.of("", "hashed"))));
    } else {
      step.call(
          AdminBlockingStub::endSigning,
          EndSigningRequest.class,
          "origin: '" + id + "' at_once: true");
    }
  }

  /// Adds the settings that must end with the zone.
  static void addOwnSettings(Step step) {
    var id = step.zone(_ -> true);
    step.model.zone(id).hasMetadata = true;
    step.model.zone(id).hasOwnPool = true;
    step.call(
        AdminBlockingStub::changeMetadata,
        MetadataChange.class,
        "origin: '" + id + "' entries {kind: 'X-TEAM' values: 'web'}");
    step.call(
        AdminBlockingStub::putPool,
        PutPoolRequest.class,
        "pool {name: 'own' zone: '" + id + "' targets {address: '203.0.113.9'}}");
  }
}
