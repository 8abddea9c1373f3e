package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;
import static io.swarmdns.admin.model.ModelTimedChange.HOUR_MILLIS;
import static io.swarmdns.admin.model.ModelTimedChange.LOW_TTL;
import static io.swarmdns.admin.model.ModelTimedChange.TTL;
import static io.swarmdns.admin.model.Step.all;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.admin.model.ModelTimedChange.Data;
import io.swarmdns.admin.model.ModelTimedChange.Stage;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedEditRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The operations on timed changes, and the passage of time.
///
/// Timed changes use the RRsets of all other operations, whose TTL is always 60. Two further names
/// have a TTL that can be lowered; their records are read from the cluster before each operation.
/// All steps are due around the full hours of a run, and the clock rests a minute after such an
/// hour.
final class TimedOperations {
  private static final List<String> TEXTS = List.of("\"x\"", "\"y\"", "\"z\"");

  /// The suspension of a guard lasts a day, and the model does not end it.
  private static final int HOURS_MAX = 22;

  private TimedOperations() {}

  /// Returns the RRsets that only these operations use. An overlay inherits the names of its base
  /// zone.
  static List<RRsetKey> ownKeys(String id) {
    var owners =
        id.equals(Model.IN_VIEW) ? List.of("timed3", "timed4") : List.of("timed1", "timed2");
    return owners.stream().map(owner -> new RRsetKey(owner, "TXT")).toList();
  }

  private static boolean isShared(String id, RRsetKey key) {
    return !ownKeys(id).contains(key);
  }

  static void create(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var key = step.oneIn(3) ? step.pick(ownKeys(id)) : RecordOperations.key(step, id, _ -> true);
    if (!isShared(id, key)
        && !step.mustBeRefused()
        && TimedChecks.read(step.cluster, id, key).equals(Data.NONE)
        && step.oneIn(2)) {
      write(step, id, key, new Data(TTL, step.some(TEXTS)));
      step.mayGiveUp = false;
    }
    boolean isScheduled = !step.oneIn(3);
    create(
        step,
        id,
        key,
        step.pick(
            key.isSource()
                ? List.of("set", "remove_records")
                : List.of("set", "add", "add", "remove_records")),
        isScheduled ? 1 + step.random.nextInt(3) : 0,
        !isScheduled || step.oneIn(3) ? 1 + step.random.nextInt(2) : 0);
  }

  /// @param startHours 0 to start at once
  /// @param periodHours 0 for a permanent change
  static void create(
      Step step, String id, RRsetKey key, String verb, int startHours, int periodHours)
      throws Exception {
    var zone = step.model.zone(id);
    var now = TimedChecks.read(step.cluster, id, key);
    boolean isShared = isShared(id, key);
    var given =
        isShared
            ? new Data(60, step.records(key))
            : new Data(
                now.equals(Data.NONE) || verb.equals("set") ? TTL : now.ttl(), step.some(TEXTS));
    var next =
        switch (verb) {
          case "set" -> given;
          case "add" -> now.plus(given);
          default -> now.minus(given);
        };
    boolean lowersTtl = !isShared && startHours > 0 && step.oneIn(2);
    boolean isInherited =
        isShared && zone.isOverlay && !zone.rrsets.containsKey(key) && !now.equals(Data.NONE);
    boolean isPartial =
        !lowersTtl
            && !isInherited
            && !key.isSource()
            && (verb.equals("add") || (!verb.equals("set") && periodHours == 0));
    long nowMillis = step.at.context.clock().millis();
    long startMillis = startHours == 0 ? nowMillis : step.cluster.hour(startHours);
    long endMillis = periodHours == 0 ? 0 : step.cluster.hour(startHours + periodHours);
    var change =
        new ModelTimedChange(
            key,
            isPartial ? now.minus(next) : now,
            isPartial ? next.minus(now) : next,
            isPartial,
            startMillis,
            endMillis,
            lowersTtl,
            Stage.WAITING,
            false,
            false);
    boolean skipsRecords =
        isPartial && !change.before().plus(change.after()).records().equals(given.records());
    boolean isRefused =
        step.mustBeRefused()
            || next.equals(now)
            || zone.timed.values().stream()
                .anyMatch(it -> conflict(it, change) || (skipsRecords && it.key().equals(key)));

    var request = TimedEditRequest.newBuilder().setEdit(request(step, id, verb, key, given));
    if (startHours > 0) {
      request.getTimingBuilder().setAtMillis(startMillis);
    }
    if (periodHours > 0) {
      request.getTimingBuilder().setForSeconds((int) ((endMillis - startMillis) / 1_000));
    }
    if (lowersTtl) {
      request.getTimingBuilder().setLowerTtlSeconds(LOW_TTL);
    }
    step.note(id + " " + verb + " " + change);
    step.cluster.runJobs();
    var comparison =
        PreviewComparison.send(
            () -> all(step.at.admin().planTimedChange(request.build())),
            () -> all(step.at.admin().createTimedChange(request.build())));
    var replies = comparison.replies();
    var outcome = comparison.checkedOutcome();
    // The model's other operations predict the guards and the conflicts with source records.
    boolean mayBeRefused =
        isShared
            && (outcome.getRefused().getKind() == Refused.Kind.GUARDED
                || hasSource(step.model, id, key));
    if (outcome.hasRefused()) {
      assertTrue(isRefused || mayBeRefused, replies::toString);
      step.note("(refused)");
      step.skipIf(step.mayGiveUp);
      return;
    }
    assertFalse(isRefused, replies::toString);
    var first =
        change.dueMillis() <= nowMillis
            ? Optional.of(change.step(now, nowMillis, zone.timed.values()))
            : Optional.<ModelTimedChange.Result>empty();
    var created = replies.stream().filter(EditProgress::hasTimedChange).findFirst().orElseThrow();
    zone.timed.put(
        created.getTimedChange().getId(),
        first.flatMap(ModelTimedChange.Result::change).orElse(change));
    expect(step, id, key, first.map(ModelTimedChange.Result::data).orElse(now));
  }

  private static boolean hasSource(Model model, String id, RRsetKey key) {
    return key.isSource()
        || model.source(id, key.owner()).isPresent()
        || model.hasUnresolvedAlias(id)
        || model.hasHiddenPtrSource(id);
  }

  private static boolean conflict(ModelTimedChange one, ModelTimedChange other) {
    var own = one.before().plus(one.after());
    return one.key().equals(other.key())
        && !(one.isPartial()
            && other.isPartial()
            && own.minus(other.before().plus(other.after())).equals(own));
  }

  /// The model does not predict the guard mass-deletion for these names.
  private static EditRequest request(Step step, String id, String verb, RRsetKey key, Data data) {
    var request = EditRequest.newBuilder().setReportWarnings(true);
    var operation =
        data.equals(Data.NONE)
            ? "remove_name: '" + key.owner() + "'"
            : "%s {owner: '%s' type: '%s' ttl_seconds: %d records: %s}"
                .formatted(verb, key.owner(), key.type(), data.ttl(), Step.list(data.records()));
    request
        .getChangesetBuilder()
        .setRequestId(step.at.requestId())
        .addOverride(ModelProtection.MASS_DELETION)
        .addZonesBuilder()
        .setOrigin(id)
        .getOperationsBuilder()
        .addOperations(parse(Operation.class, operation));
    return request.build();
  }

  /// Checks the records of an RRset, and takes their notes into the model.
  private static void expect(Step step, String id, RRsetKey key, Data data) {
    var zone = step.model.zone(id);
    if (!isShared(id, key)) {
      assertEquals(data, TimedChecks.read(step.cluster, id, key), key + " in " + id);
      return;
    }
    var old = step.model.get(id, key);
    if (zone.isOverlay && !ModelChecks.isOverride(step.cluster, id, key)) {
      zone.rrsets.remove(key);
      return;
    }
    var actual = ModelChecks.read(step.cluster, id, key);
    var next =
        new ModelRRset(
            data.records(),
            old.disabled(),
            actual.comments(),
            old.isSpelled(),
            actual.isRestricted(),
            actual.byUpdate());
    if (zone.isOverlay || !next.equals(ModelRRset.NONE)) {
      zone.rrsets.put(key, next);
    } else {
      zone.rrsets.remove(key);
    }
    step.model.guardedDeletions += old.exists() && !next.exists() ? 1 : 0;
  }

  /// Writes to an own name of timed changes, as a second writer does.
  static void overwrite(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    var key = step.pick(ownKeys(id));
    int ttl = step.oneIn(2) ? TimedChecks.read(step.cluster, id, key).ttl() : TTL;
    write(
        step,
        id,
        key,
        step.oneIn(4) ? Data.NONE : new Data(Math.max(LOW_TTL, ttl), step.some(TEXTS)));
  }

  static void write(Step step, String id, RRsetKey key, Data data) throws Exception {
    step.note(id + " " + key + " " + data);
    step.cluster.runJobs();
    var outcome =
        PreviewComparison.sendEdit(step.at, request(step, id, "set", key, data)).checkedOutcome();
    assertEquals(EditProgress.ProgressCase.COMMITTED, outcome.getProgressCase(), outcome::toString);
  }

  static void end(Step step) throws Exception {
    var id = step.zone(zone -> !zone.timed.isEmpty());
    var changes = step.model.zone(id).timed;
    var byStart =
        changes.keySet().stream().sorted(Comparator.comparing(it -> changes.get(it).toString()));
    step.skipIf(!end(step, id, step.pick(byStart.toList()), step.oneIn(2) ? "CONFIRM" : "CANCEL"));
  }

  static void endAll(Step step, String id) throws Exception {
    for (var change : Map.copyOf(step.model.zone(id).timed).entrySet()) {
      end(
          step,
          id,
          change.getKey(),
          change.getValue().stage() == Stage.STARTED ? "CONFIRM" : "CANCEL");
    }
  }

  /// Whether an import may keep the target of a timed ALIAS record, or an RRset that an overlay
  /// inherits from a timed change. [TimedRulesTest] covers these cases.
  static boolean affectsImportIndirectly(Model model, String id, RRsetKey key, ModelZone file) {
    var zone = model.zone(id);
    boolean keepsTarget =
        key.type().equals("ALIAS")
            && !zone.timedChanges(key).isEmpty()
            && !file.get(new RRsetKey(Model.TARGET, "A")).exists();
    boolean inheritsChange =
        zone.isOverlay
            && !zone.rrsets.containsKey(key)
            && !model.zone(Model.BASE).timedChanges(key).isEmpty();
    return keepsTarget || inheritsChange;
  }

  /// Makes the served records of the shared RRsets permanent, so that an export has them.
  static void confirmShared(Step step) throws Exception {
    for (var zone : step.model.zones.entrySet()) {
      for (var change : Map.copyOf(zone.getValue().timed).entrySet()) {
        if (change.getValue().stage() == Stage.STARTED
            && isShared(zone.getKey(), change.getValue().key())) {
          assertTrue(end(step, zone.getKey(), change.getKey(), "CONFIRM"));
        }
      }
    }
    step.cluster.settle(step.model.downTarget);
  }

  /// Drops the timed changes of a zone's copy, which has the permanent records.
  static void dropFromCopy(Step step, String id, ModelZone copy) {
    var served = copy.copy();
    for (var change : copy.timed.values()) {
      var key = change.key();
      if (change.isInEffect() && isShared(id, key)) {
        var rrset = copy.get(key);
        // The model does not keep the notes that an RRset had before the switch.
        step.skipIf(
            key.isSource()
                || !rrset.equals(ModelRRset.NONE.withRecords(rrset.records()))
                || !rrset.exists());
        if (change
            .step(new Data(60, served.get(key).records()), change.endMillis(), List.of())
            .change()
            .isEmpty()) {
          var permanent = change.revert(new Data(60, rrset.records())).orElseThrow().data();
          copy.rrsets.put(key, rrset.withRecords(permanent.records()));
        }
      }
    }
    copy.rrsets.values().removeIf(ModelRRset.NONE::equals);
    copy.timed.clear();
  }

  /// Returns false if the request was refused.
  private static boolean end(Step step, String id, String changeId, String action)
      throws Exception {
    var change = step.model.zone(id).timed.remove(changeId);
    var now = TimedChecks.read(step.cluster, id, change.key());
    var expected = Optional.of(change.withOriginalTtl(now));
    if (change.stage() != Stage.STARTED && action.equals("CONFIRM")) {
      expected = Optional.empty();
    } else if (change.stage() == Stage.STARTED && action.equals("CANCEL")) {
      expected = change.revert(now).map(ModelTimedChange.Result::data);
    }
    step.note(id + " " + action + " " + change);
    var request =
        parse(
            EndTimedChangeRequest.class,
            "origin: '%s' id: '%s' action: %s".formatted(id, changeId, action))
            .toBuilder();
    request.getEditBuilder().getChangesetBuilder().setRequestId(step.at.requestId());
    step.cluster.runJobs();
    var outcome =
        PreviewComparison.send(
                () -> all(step.at.admin().planTimedChangeEnd(request.build())),
                () -> all(step.at.admin().endTimedChange(request.build())))
            .checkedOutcome();
    if (!outcome.hasCommitted()) {
      boolean mayBeRefused =
          outcome.getRefused().getKind() == Refused.Kind.GUARDED
              || hasSource(step.model, id, change.key());
      assertTrue(
          expected.isEmpty() || (isShared(id, change.key()) && mayBeRefused), outcome::toString);
      return false;
    }
    if (action.equals("CONFIRM") && !now.minus(change.after()).equals(now)) {
      step.model
          .zone(id)
          .timed
          .replaceAll((_, other) -> other.key().equals(change.key()) ? other.joined() : other);
    }
    if (!isShared(id, change.key())
        || (action.equals("CANCEL") && change.stage() == Stage.STARTED)) {
      expect(step, id, change.key(), expected.orElseThrow());
    }
    return true;
  }

  /// Lets an hour pass, or sometimes two at once, as during an outage.
  static void passTime(Step step) throws Exception {
    int hours = step.oneIn(4) ? 2 : 1;
    step.note(hours + " h");
    long nowMillis = step.cluster.hour(hours) + ModelCluster.REST_MILLIS;
    step.skipIf(nowMillis > System.currentTimeMillis() + HOURS_MAX * HOUR_MILLIS);
    var data = new TreeMap<String, Map<RRsetKey, Data>>();
    var eventCounts = new TreeMap<String, Integer>();
    for (var zone : step.model.zones.entrySet()) {
      var id = zone.getKey();
      var rrsets = new TreeMap<RRsetKey, Data>();
      zone.getValue()
          .timed
          .values()
          .forEach(it -> rrsets.put(it.key(), TimedChecks.read(step.cluster, id, it.key())));
      data.put(id, rrsets);
      eventCounts.put(id, TimedChecks.events(step.cluster, id).size());
    }
    var announced =
        TimedChecks.list(step.cluster).stream()
            .filter(it -> !it.getProblem().isEmpty())
            .map(TimedChangeInfo::getId)
            .collect(Collectors.toSet());
    step.cluster.advanceTo(nowMillis);
    step.cluster.settle(step.model.downTarget);
    for (var id : step.model.zones.keySet()) {
      var events = TimedChecks.events(step.cluster, id).reversed();
      var changed = new TreeSet<RRsetKey>();
      for (var event : events.subList(eventCounts.get(id), events.size())) {
        changed.add(replay(step, id, event, data.get(id), nowMillis, announced));
      }
      changed.forEach(key -> expect(step, id, key, data.get(id).get(key)));
      for (var change : step.model.zone(id).timed.values()) {
        assertTrue(
            change.isStopped() || change.dueMillis() > nowMillis, () -> "overdue: " + change);
      }
    }
  }

  /// Runs the step that the cluster has recorded, and returns its RRset. A step of a shared RRset
  /// may also stop for a reason that was announced, such as a guard.
  private static RRsetKey replay(
      Step step,
      String id,
      String event,
      Map<RRsetKey, Data> data,
      long nowMillis,
      Set<String> announced) {
    var changes = step.model.zone(id).timed;
    var changeId = event.split(" ", -1)[0];
    var change = changes.get(changeId);
    step.note(id + " " + event);
    assertTrue(!change.isStopped() && change.dueMillis() <= nowMillis, () -> "not due: " + change);
    var now = data.get(change.key());
    // An overlay may have inherited other records in the same round.
    boolean mayStop =
        announced.contains(changeId)
            || step.model.hasUnresolvedAlias(id)
            || step.model.zone(id).isOverlay;
    var result =
        event.endsWith("stopped") && isShared(id, change.key()) && mayStop
            ? change.stop(now)
            : change.step(now, nowMillis, changes.values());
    assertEquals(
        changeId + " " + result.event(),
        event,
        () -> change + " " + TimedChecks.list(step.cluster));
    data.put(change.key(), result.data());
    changes.compute(changeId, (_, _) -> result.change().orElse(null));
    return change.key();
  }
}
