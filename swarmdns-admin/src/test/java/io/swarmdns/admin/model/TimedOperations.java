package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.ModelCluster.parse;
import static io.swarmdns.admin.model.ModelTimedChange.HOUR_MILLIS;
import static io.swarmdns.admin.model.ModelTimedChange.LOW_TTL;
import static io.swarmdns.admin.model.ModelTimedChange.TTL;
import static io.swarmdns.admin.model.Step.all;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelTimedChange.Data;
import io.swarmdns.admin.model.ModelTimedChange.Stage;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.TimedEditRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The operations on timed changes, and the passage of time.
///
/// Timed changes have their own owner names, whose records are read from the cluster before each
/// operation, so imports, rollbacks and restores need not predict them. All steps are due around
/// the full hours of a run, and the clock rests a minute after such an hour.
final class TimedOperations {
  private static final List<String> TEXTS = List.of("\"x\"", "\"y\"", "\"z\"");

  /// The suspension of a guard lasts a day, and the model does not end it.
  private static final int HOURS_MAX = 22;

  private TimedOperations() {}

  /// An overlay inherits the names of its base zone.
  static List<String> owners(String id) {
    return id.equals(Model.IN_VIEW) ? List.of("timed3", "timed4") : List.of("timed1", "timed2");
  }

  static void create(Step step) throws Exception {
    var id = step.zoneToEdit(_ -> true);
    var owner = step.pick(owners(id));
    if (!step.mustBeRefused()
        && TimedChecks.read(step.cluster, id, owner).equals(Data.NONE)
        && step.oneIn(2)) {
      write(step, id, owner, new Data(TTL, step.some(TEXTS)));
      step.mayGiveUp = false;
    }
    boolean isScheduled = !step.oneIn(3);
    create(
        step,
        id,
        owner,
        step.pick(List.of("set", "add", "add", "remove_records")),
        isScheduled ? 1 + step.random.nextInt(3) : 0,
        !isScheduled || step.oneIn(3) ? 1 + step.random.nextInt(2) : 0);
  }

  /// @param startHours 0 to start at once
  /// @param periodHours 0 for a permanent change
  static void create(
      Step step, String id, String owner, String verb, int startHours, int periodHours)
      throws Exception {
    var now = TimedChecks.read(step.cluster, id, owner);
    var given =
        new Data(now.equals(Data.NONE) || verb.equals("set") ? TTL : now.ttl(), step.some(TEXTS));
    var next =
        switch (verb) {
          case "set" -> given;
          case "add" -> now.plus(given);
          default -> now.minus(given);
        };
    boolean lowersTtl = startHours > 0 && step.oneIn(2);
    boolean isPartial =
        !lowersTtl && (verb.equals("add") || (!verb.equals("set") && periodHours == 0));
    long nowMillis = step.at.context.clock().millis();
    long startMillis = startHours == 0 ? nowMillis : step.cluster.hour(startHours);
    long endMillis = periodHours == 0 ? 0 : step.cluster.hour(startHours + periodHours);
    var change =
        new ModelTimedChange(
            owner,
            isPartial ? now.minus(next) : now,
            isPartial ? next.minus(now) : next,
            isPartial,
            startMillis,
            endMillis,
            lowersTtl,
            Stage.WAITING,
            false);
    var zone = step.model.zone(id);
    boolean skipsRecords =
        isPartial && !change.before().plus(change.after()).records().equals(given.records());
    boolean isRefused =
        step.mustBeRefused()
            || next.equals(now)
            || zone.timed.values().stream()
                .anyMatch(it -> conflict(it, change) || (skipsRecords && it.owner().equals(owner)));

    var request = TimedEditRequest.newBuilder().setEdit(request(step, id, verb, owner, given));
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
    var comparison =
        PreviewComparison.send(
            () -> all(step.at.admin().planTimedChange(request.build())),
            () -> all(step.at.admin().createTimedChange(request.build())));
    var replies = comparison.replies();
    assertEquals(isRefused, comparison.checkedOutcome().hasRefused(), replies::toString);
    if (isRefused) {
      step.note("(refused)");
      step.skipIf(step.mayGiveUp);
      return;
    }
    var first =
        change.dueMillis() <= nowMillis
            ? Optional.of(change.step(now, nowMillis))
            : Optional.<ModelTimedChange.Result>empty();
    var created = replies.stream().filter(EditProgress::hasTimedChange).findFirst().orElseThrow();
    zone.timed.put(
        created.getTimedChange().getId(),
        first.flatMap(ModelTimedChange.Result::change).orElse(change));
    expect(step, id, owner, first.map(ModelTimedChange.Result::data).orElse(now));
  }

  private static boolean conflict(ModelTimedChange one, ModelTimedChange other) {
    var own = one.before().plus(one.after());
    return one.owner().equals(other.owner())
        && !(one.isPartial()
            && other.isPartial()
            && own.minus(other.before().plus(other.after())).equals(own));
  }

  /// The model does not predict the guard mass-deletion for these names.
  private static EditRequest request(Step step, String id, String verb, String owner, Data data) {
    var request = EditRequest.newBuilder().setReportWarnings(true);
    var operation =
        data.equals(Data.NONE)
            ? "remove_name: '" + owner + "'"
            : "%s {owner: '%s' type: 'TXT' ttl_seconds: %d records: %s}"
                .formatted(verb, owner, data.ttl(), Step.list(data.records()));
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

  private static void expect(Step step, String id, String owner, Data data) {
    assertEquals(data, TimedChecks.read(step.cluster, id, owner), owner + " in " + id);
  }

  /// Writes to a name of timed changes, as a second writer does.
  static void overwrite(Step step) throws Exception {
    var id = step.zone(zone -> !zone.isSecondary);
    var owner = step.pick(owners(id));
    int ttl = step.oneIn(2) ? TimedChecks.read(step.cluster, id, owner).ttl() : TTL;
    write(
        step,
        id,
        owner,
        step.oneIn(4) ? Data.NONE : new Data(Math.max(LOW_TTL, ttl), step.some(TEXTS)));
  }

  static void write(Step step, String id, String owner, Data data) throws Exception {
    step.note(id + " " + owner + " " + data);
    var outcome =
        PreviewComparison.sendEdit(step.at, request(step, id, "set", owner, data)).checkedOutcome();
    assertEquals(EditProgress.ProgressCase.COMMITTED, outcome.getProgressCase(), outcome::toString);
  }

  static void end(Step step) {
    var id = step.zone(zone -> !zone.timed.isEmpty());
    var changes = step.model.zone(id).timed;
    var byStart =
        changes.keySet().stream().sorted(Comparator.comparing(it -> changes.get(it).toString()));
    step.skipIf(!end(step, id, step.pick(byStart.toList()), step.oneIn(2) ? "CONFIRM" : "CANCEL"));
  }

  static void endAll(Step step, String id) {
    for (var change : Map.copyOf(step.model.zone(id).timed).entrySet()) {
      end(
          step,
          id,
          change.getKey(),
          change.getValue().stage() == Stage.STARTED ? "CONFIRM" : "CANCEL");
    }
  }

  /// Returns false if the request was refused.
  private static boolean end(Step step, String id, String changeId, String action) {
    var change = step.model.zone(id).timed.remove(changeId);
    var now = TimedChecks.read(step.cluster, id, change.owner());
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
    var outcome = all(step.at.admin().endTimedChange(request.build())).getLast();
    assertEquals(expected.isPresent(), outcome.hasCommitted(), outcome::toString);
    expect(step, id, change.owner(), expected.orElse(now));
    return expected.isPresent();
  }

  /// Lets an hour pass, or sometimes two at once, as during an outage.
  static void passTime(Step step) throws Exception {
    int hours = step.oneIn(4) ? 2 : 1;
    step.note(hours + " h");
    long nowMillis = step.cluster.hour(hours) + ModelCluster.REST_MILLIS;
    step.skipIf(nowMillis > System.currentTimeMillis() + HOURS_MAX * HOUR_MILLIS);
    var data = new TreeMap<String, Map<String, Data>>();
    var events = new TreeMap<String, List<String>>();
    for (var zone : step.model.zones.entrySet()) {
      var id = zone.getKey();
      data.put(id, TimedChecks.read(step.cluster, id));
      events.put(id, new ArrayList<>(TimedChecks.events(step.cluster, id)));
      runDueSteps(zone.getValue(), data.get(id), events.get(id), nowMillis);
    }
    step.cluster.advanceTo(nowMillis);
    step.cluster.settle(step.model.downTarget);
    for (var id : step.model.zones.keySet()) {
      assertEquals(data.get(id), TimedChecks.read(step.cluster, id), "the timed records of " + id);
      assertEquals(
          events.get(id).stream().sorted().toList(),
          TimedChecks.events(step.cluster, id).stream().sorted().toList(),
          "the steps in the history of " + id);
    }
  }

  /// Changes that share an RRset have no record in common, so their order does not matter.
  private static void runDueSteps(
      ModelZone zone, Map<String, Data> data, List<String> events, long nowMillis) {
    for (var id : Set.copyOf(zone.timed.keySet())) {
      var change = zone.timed.get(id);
      while (change != null && !change.isStopped() && change.dueMillis() <= nowMillis) {
        var result = change.step(data.get(change.owner()), nowMillis);
        data.put(change.owner(), result.data());
        events.add(id + " " + result.event());
        change = zone.timed.compute(id, (_, _) -> result.change().orElse(null));
      }
    }
  }
}
