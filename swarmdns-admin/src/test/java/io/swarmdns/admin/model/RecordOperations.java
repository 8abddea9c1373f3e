package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The operations that change single RRsets.
final class RecordOperations {
  enum UpdateAction {
    ADD,
    DELETE
  }

  private RecordOperations() {}

  static String rrset(RRsetKey key, Collection<String> records) {
    return "owner: '%s' type: '%s' ttl_seconds: 60 records: %s"
        .formatted(key.owner(), key.type(), Step.list(records));
  }

  static EditProgress submit(Step step, String id, List<String> operations) throws Exception {
    return step.edit(
        id,
        "operations {operations: "
            + operations.stream().map(each -> "{" + each + "}").toList()
            + "}");
  }

  /// Prefers RRsets that exist, so that operations meet each other's results.
  static RRsetKey key(Step step, String id, Predicate<RRsetKey> isEligible) {
    var keys = Model.keys(id).stream().filter(isEligible).toList();
    var first = step.pick(keys);
    var second = step.pick(keys);
    var key = step.model.get(id, first).equals(ModelRRset.NONE) ? second : first;
    // Whether such an override hides anything depends on the addresses that the ALIAS record has
    // kept.
    step.skipIf(
        step.model.zone(id).isOverlay
            && step.model.answer(Model.BASE, key, Model.Client.STAFF).isEmpty());
    return key;
  }

  private static Set<String> plus(Set<String> records, Set<String> added) {
    return Stream.concat(records.stream(), added.stream()).collect(Collectors.toSet());
  }

  private static Set<String> minus(Set<String> records, Set<String> removed) {
    return records.stream().filter(each -> !removed.contains(each)).collect(Collectors.toSet());
  }

  private static void putIfChanged(Step step, String id, RRsetKey key, ModelRRset next) {
    if (!next.equals(step.before.get(id, key))) {
      step.model.put(id, key, next);
    }
  }

  private static String set(Step step, String id, RRsetKey key) {
    var records = step.records(key);
    var old = step.model.get(id, key);
    step.model.put(
        id,
        key,
        old.withRecords(records).withRestriction(false).withUpdateMark(false).editedFrom(old));
    return "set {" + rrset(key, records) + "}";
  }

  static EditProgress edit(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var key = key(step, id, each -> !each.isSource());
    var old = step.model.get(id, key);
    var records = step.records(key);
    var operation =
        switch (step.random.nextInt(3)) {
          case 0 -> set(step, id, key);
          case 1 -> {
            step.model.put(
                id,
                key,
                old.withRecords(plus(old.records(), records))
                    .withUpdateMark(false)
                    .editedFrom(old));
            yield "add {" + rrset(key, records) + "}";
          }
          default -> {
            putIfChanged(
                step, id, key, old.withRecords(minus(old.records(), records)).editedFrom(old));
            yield "remove_records {" + rrset(key, records) + "}";
          }
        };
    return submit(step, id, List.of(operation));
  }

  /// Sets several RRsets at once, as the merge of a zone file does.
  static void merge(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var operations = new ArrayList<String>();
    for (var owner : step.some(Model.owners(id))) {
      operations.add(set(step, id, key(step, id, key -> key.owner().equals(owner))));
    }
    submit(step, id, operations);
  }

  static void deleteName(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    submit(
        step,
        id,
        List.of(
            deleteName(
                step,
                id,
                key(step, id, key -> key.type().equals(Model.plainTypes(id).getFirst())).owner())));
  }

  static String deleteName(Step step, String id, String owner) {
    keysAt(id, owner)
        .forEach(
            key -> putIfChanged(step, id, key, step.before.get(id, key).withRecords(Set.of())));
    return "remove_name: '" + owner + "'";
  }

  private static List<RRsetKey> keysAt(String id, String owner) {
    return Model.keys(id).stream().filter(key -> key.owner().equals(owner)).toList();
  }

  /// Replaces a name with a POOL, STEER or ALIAS record, sometimes with a zone-scoped credential.
  static void steer(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var key = key(step, id, RRsetKey::isSource);
    step.skipIf(step.model.inheritsUnresolvedAlias(id));
    var operations = List.of(deleteName(step, id, key.owner()), set(step, id, key));
    if (step.oneIn(3)) {
      step.note("scoped");
      step.at.caller = new Caller.KeyHolder("scoped");
      step.model.put(id, key, step.model.get(id, key).withRestriction(true));
    }
    try {
      submit(step, id, operations);
    } finally {
      step.at.caller = new Caller.LocalOwner();
    }
  }

  /// Sends the request of `swarmctl record rename`.
  static void rename(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    Predicate<String> hasRecords =
        owner -> keysAt(id, owner).stream().anyMatch(key -> step.model.get(id, key).exists());
    var from = step.pick(Model.owners(id), hasRecords);
    var to = step.pick(Model.owners(id), hasRecords.negate());
    step.skipIf(
        (to.equals(Model.TARGET) && step.model.source(id, from).isPresent())
            || step.model.inheritsUnresolvedAlias(id));
    step.mustRefuseIf(
        step.model.zone(id).timed.values().stream().anyMatch(it -> it.key().owner().equals(from)));
    var operations =
        new ArrayList<>(List.of("remove_name: '%s' move_notes_to: '%s'".formatted(from, to)));
    for (var key : keysAt(id, from)) {
      var moved = step.before.get(id, key);
      var target = new RRsetKey(to, key.type());
      if (!moved.equals(ModelRRset.NONE)) {
        step.skipIf(!step.before.get(id, target).equals(ModelRRset.NONE));
        step.model.put(id, key, ModelRRset.NONE);
        step.model.put(id, target, moved.withUpdateMark(false));
      }
      if (moved.exists()) {
        operations.add("set {" + rrset(target, moved.records()) + "}");
      }
    }
    submit(step, id, operations);
  }

  /// Sends the operation into which the HTTP API translates a PATCH.
  static void patch(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    submit(step, id, List.of(patch(step, id, key(step, id, each -> !each.isSource()))));
  }

  private static String patch(Step step, String id, RRsetKey key) {
    var old = step.model.get(id, key);
    var rows = step.records(key);
    var off = step.oneIn(2) ? Set.of(step.pick(List.copyOf(rows))) : Set.<String>of();
    var on = minus(rows, off);
    var mode = step.pick(List.of("REPLACE", "REPLACE", "REPLACE", "EXTEND", "PRUNE"));
    boolean replaces = mode.equals("REPLACE");
    boolean isSpelled = replaces && on.contains(ModelRRset.STANDARD) && step.oneIn(2);
    boolean hasComments = replaces && !step.oneIn(4);
    var comments =
        rows.stream()
            .limit(step.oneIn(4) ? 1 : rows.size())
            .map(_ -> "c" + step.random.nextInt(100))
            .toList();
    var next =
        switch (mode) {
          case "EXTEND" ->
              old.withRows(
                      minus(plus(old.records(), on), off), minus(plus(old.disabled(), off), on))
                  .withComments(old.comments());
          case "PRUNE" ->
              old.withRows(minus(old.records(), rows), minus(old.disabled(), rows))
                  .withComments(old.comments());
          default ->
              new ModelRRset(
                  on, off, hasComments ? comments : old.comments(), isSpelled, false, false);
        };
    if (mode.equals("EXTEND") && !on.isEmpty()) {
      next = next.withUpdateMark(false);
    }
    next = next.editedFrom(old);
    if (!mode.equals("PRUNE") || !next.equals(old)) {
      step.model.put(id, key, next);
    }
    var texts =
        on.stream()
            .map(text -> isSpelled ? text.replace(ModelRRset.STANDARD, ModelRRset.SPELLED) : text)
            .toList();
    return "patch {records: %s replace_comments: %s rrset {%s disabled: %s comments: %s}}"
        .formatted(
            mode,
            hasComments,
            rrset(key, texts),
            Step.list(off),
            comments.stream().map("{content: '%s'}"::formatted).toList());
  }

  /// Patches every RRset of a zone, so that later operations meet many notes.
  static void patchAll(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var keys =
        Model.keys(id).stream()
            .filter(key -> !key.isSource() && step.model.get(id, key).exists())
            .toList();
    step.skipIf(keys.isEmpty());
    submit(step, id, keys.stream().map(key -> patch(step, id, key)).toList());
  }

  static void update(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    var key = key(step, id, each -> !each.isSource());
    var records = step.records(key);
    update(step, id, key, records, step.oneIn(3) ? UpdateAction.DELETE : UpdateAction.ADD);
  }

  static void update(Step step, String id, RRsetKey key, Set<String> records, UpdateAction action)
      throws Exception {
    var old = step.model.get(id, key);
    boolean adds = action == UpdateAction.ADD;
    var origin = Name.fromString(Model.origin(id));
    var update = new Update(origin);
    for (var text : records) {
      var each =
          Record.fromString(
              Name.fromString(key.owner(), origin),
              Type.value(key.type()),
              DClass.IN,
              60,
              text,
              origin);
      if (adds) {
        update.add(each);
      } else {
        update.delete(each);
      }
    }
    var next = adds ? plus(old.records(), records) : minus(old.records(), records);
    if (adds || !next.equals(old.records())) {
      step.model.put(id, key, old.withRecords(next).withUpdateMark(true));
    }
    step.mustRefuseIf(
        key.type().equals("A")
            && step.before.source(id, key.owner()).isPresent()
            && !step.before.isFixed(id, key.owner()));
    step.note(id + (adds ? " add " : " delete ") + key + " " + records);
    var node =
        step.model.zone(id).group == ModelCluster.LAST_GROUP
            ? step.cluster.holder()
            : step.cluster.node(step.at.name);
    step.update(id, node, update, Model.Client.trustedFor(id));
  }

  static void resetOverrides(Step step) throws Exception {
    var id = step.zone(zone -> zone.isOverlay);
    var owner = step.pick(Model.owners(id));
    keysAt(id, owner).forEach(step.model.zone(id).rrsets::remove);
    submit(step, id, List.of("reset {owner: '" + owner + "'}"));
  }

  static void setPtrSources(Step step) throws Exception {
    step.skipIf(!step.model.zones.containsKey(Model.REVERSE));
    var zone = step.model.zone(Model.REVERSE);
    zone.ptrSources = step.oneIn(5) ? Set.of() : step.some(List.of(Model.BASE, Model.OTHER));
    step.mustRefuseIf(zone.isSecondary);
    submit(step, Model.REVERSE, List.of("ptr_sources {zones: " + Step.list(zone.ptrSources) + "}"));
  }

  static void rollBack(Step step) throws Exception {
    var id = step.zoneToEdit(zone -> zone.versions.size() > 1);
    var zone = step.model.zone(id);
    var serials = List.copyOf(zone.versions.keySet());
    int serial = step.pick(serials.subList(0, serials.size() - 1));
    var earlier = Objects.requireNonNull(zone.versions.get(serial));
    var history =
        step.cluster.holder().group(zone.group).state.history(ZoneId.parse(id)).orElseThrow();
    boolean wasReplaced =
        history.stream()
            .takeWhile(change -> change.getAfter().getSerial() != serial)
            .anyMatch(change -> !change.hasChanges());
    revert(step, id, earlier);
    step.mayRefuseIf(
        wasReplaced || (zone.isOverlay && zone.rrsets.equals(step.before.zone(id).rrsets)));
    step.edit(id, "roll_back_to: " + serial);
  }

  /// Undoes an edit after the jobs have reacted to it.
  static void undo(Step step) throws Exception {
    var changed = edit(step).getCommitted().getZonesList();
    step.skipIf(changed.isEmpty());
    var id = changed.getFirst().getOrigin();
    step.cluster.settle(step.model.downTarget);
    // An overlay has nothing to revert if the edit has only renewed the signatures of a steered
    // name.
    var zone = step.model.zone(id);
    if (zone.isOverlay && zone.rrsets.equals(step.before.zone(id).rrsets)) {
      return;
    }
    revert(step, id, step.before.zone(id));
    step.edit(id, "undo: " + changed.getFirst().getSerial());
  }

  static void revert(Step step, String id, ModelZone earlier) {
    var zone = step.model.zone(id);

    var later = zone.copy();
    zone.copyContent(earlier);
    zone.timed.replaceAll((key, change) -> {
      var present = later.timed.get(key);
      return present != null && !present.isStopped() && present.stage() == change.stage()
          ? change
          : change.held();
    });
  }
}
