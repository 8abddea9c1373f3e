package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.admin.model.ModelTimedChange.Data;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.TimetableEntry;
import io.swarmdns.proto.Timing;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws timed changes, edits, dynamic updates, files and undos on the same few names of one zone,
/// with CNAME and MX records that point at these names. The [TimedLedger] checks the results.
final class TimedRun implements AutoCloseable {
  private static final int STEPS = 30;
  private static final int EXTENSION_SECONDS = 1_800;
  private static final Pattern STEP =
      Pattern.compile("timed change (\\w+) (lowers|switches|reverted|restores|stopped)");
  private static final long MINUTE_MILLIS = 60_000;
  private static final List<String> NAMES = List.of("www.a.test.", "app.a.test.", "new.a.test.");
  private static final List<String> ADDRESSES = List.of("192.0.2.1", "192.0.2.2", "192.0.2.3");
  private static final List<Integer> TTLS = List.of(600, 600, 1_800);

  enum Operation {
    CREATE(7),
    EDIT(5),
    /// Writes an RRset that a timed change also concerns, or points at its name.
    INTERFERE(5),
    DYNAMIC_UPDATE(2),
    END(2),
    EXTEND(1),
    UNDO(2),
    APPLY(3),
    SET_TTLS(1),
    REPLACE(1),
    PASS_TIME(6);

    final int weight;

    Operation(int weight) {
      this.weight = weight;
    }
  }

  private final Random random;
  private final StringBuilder trace;
  private final ModelCluster cluster;
  private final ModelCommandLine command;
  private final TimedZone zone;
  private final TimedLedger ledger = new TimedLedger();
  private Map<RRsetKey, Data> records = Map.of();
  private Map<String, TimedChangeInfo> changes = Map.of();
  private int checkedHistory;

  TimedRun(long seed, Path directory, ClusterCa authority, StringBuilder trace) throws Exception {
    this.trace = trace;
    random = new Random(new SplittableRandom(seed).nextLong());
    cluster = new ModelCluster(directory, authority, SizeThresholds.DEFAULT);
    command = new ModelCommandLine(cluster);
    zone = new TimedZone(cluster);
  }

  /// Returns the operations that have succeeded, and the cases that have occurred.
  Set<Object> run() throws Exception {
    var seen = new HashSet<Object>();
    createZone();
    var mixture =
        Stream.of(Operation.values())
            .flatMap(it -> Collections.nCopies(it.weight, it).stream())
            .toList();
    for (int i = 0; i < STEPS; i++) {
      var operation = pick(mixture);
      trace.append("\n  ").append(operation);
      if (run(operation)) {
        seen.add(operation);
      }
      observe();
    }
    trace.append("\n  all remaining steps");
    var doomed = withProblem(changes);
    while (passTime()) {
      observe();
    }
    assertEquals(doomed, changes.keySet(), "exactly the changes with a problem must stop");
    seen.addAll(ledger.seen);
    return seen;
  }

  private void createZone() throws Exception {
    var node = cluster.holder().node;
    var text = ZoneOperations.apex(1) + "www 600 A 192.0.2.1\napp 600 CNAME www\n";
    node.importText(
        node.header(TimedZone.ID).setGroup(random.nextInt(ModelCluster.LAST_GROUP + 1)), text);
    if (random.nextInt(4) == 0) {
      trace.append(" signed");
      node.admin().signZone(SignZoneRequest.newBuilder().setOrigin(TimedZone.ID).build());
    }
    cluster.settle("");
    checkedHistory = zone.history().size();
    observe();
  }

  private boolean run(Operation operation) throws Exception {
    return switch (operation) {
      case CREATE -> create();
      case EDIT -> write(drawEdit(drawKey(), "").toString());
      case INTERFERE -> interfere();
      case DYNAMIC_UPDATE -> write("dynamic: true " + drawEdit(new RRsetKey(pick(NAMES), "A"), ""));
      case END -> end(random.nextBoolean() ? "CONFIRM" : "CANCEL");
      case EXTEND -> end("EXTEND");
      case UNDO -> undo();
      case APPLY -> apply();
      case SET_TTLS -> setTtls();
      case REPLACE -> replace();
      case PASS_TIME -> passTime();
    };
  }

  private void observe() throws InterruptedException {
    long nowMillis = nowMillis();
    cluster.settle("");
    checkSteps();
    records = zone.records();
    changes = zone.changes();
    var problems = zone.problems();
    ledger.checkMarkers(records, nowMillis, problems);
    for (var id : changes.keySet()) {
      assertEquals(
          withProblem(changes).contains(id),
          problems.contains(id + " of zone"),
          () -> changes.get(id) + problems);
    }
  }

  /// Checks the steps that the history has gained. None may stop without an earlier problem.
  private void checkSteps() {
    var history = zone.history();
    var old = records;
    boolean isAfterRequest = false;
    for (var step : history.subList(checkedHistory, history.size())) {
      var next = TimedZone.after(old, step);
      var event = STEP.matcher(step.getComment());
      if (event.lookingAt()) {
        var id = event.group(1);
        note("[" + event.group() + "]");
        ledger.checkStep(id, event.group(2), step.getTimeMillis(), old, next);
        if (event.group(2).equals("stopped")) {
          ledger.stopped(zone.changes().get(id).getProblem());
          assertTrue(
              isAfterRequest || withProblem(changes).contains(id),
              () -> "unannounced: " + zone.changes().get(id));
        }
      } else {
        isAfterRequest = true;
      }
      old = next;
    }
    checkedHistory = history.size();
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private long nowMillis() {
    return cluster.holder().node.context.clock().millis();
  }

  private void note(Object detail) {
    trace.append(' ').append(detail.toString().replace('\n', ';'));
  }

  private static Set<String> withProblem(Map<String, TimedChangeInfo> changes) {
    return changes.values().stream()
        .filter(it -> !it.getProblem().isEmpty())
        .map(TimedChangeInfo::getId)
        .collect(Collectors.toSet());
  }

  /// Returns the promises of the present timed changes, in the order of their creation.
  private List<TimedLedger.Promise> present() {
    return presentIds().stream().map(ledger.promises::get).toList();
  }

  private List<String> presentIds() {
    return ledger.promises.keySet().stream().filter(changes::containsKey).toList();
  }

  private RRsetKey drawKey() {
    return new RRsetKey(pick(NAMES), pick(List.of("A", "A", "A", "CNAME", "CNAME", "TXT", "MX")));
  }

  private String drawRecord(RRsetKey key) {
    var target = pick(NAMES.stream().filter(name -> !name.equals(key.owner())).toList());
    return switch (key.type()) {
      case "A" -> pick(ADDRESSES);
      case "CNAME" -> target;
      case "MX" -> "10 " + target;
      default -> pick(List.of("\"one\"", "\"two\""));
    };
  }

  /// @param verb `replace` sets the RRset, and deletes the others of its name
  private record Edit(String verb, RRsetKey key, int ttl, String record) {
    @Override
    public String toString() {
      var rrset =
          "{owner: '%s' type: '%s' ttl_seconds: %d records: %s}"
              .formatted(key.owner(), key.type(), ttl, Step.list(List.of(record)));
      return verb.equals("replace")
          ? "operations {remove_name: '%s'} operations {set %s}".formatted(key.owner(), rrset)
          : "operations {%s %s}".formatted(verb, rrset);
    }
  }

  /// @param marker the record to add; empty for a common one
  private Edit drawEdit(RRsetKey key, String marker) {
    var served = TimedLedger.get(records, key);
    var verb =
        pick(
            key.type().equals("CNAME")
                ? List.of("set", "replace", "replace", "remove_records")
                : List.of("set", "replace", "add", "add", "add", "remove_records"));
    if (verb.equals("remove_records") && !served.equals(Data.NONE)) {
      return new Edit(verb, key, served.ttl(), pick(List.copyOf(served.records())));
    }
    int ttl = served.equals(Data.NONE) || random.nextInt(4) == 0 ? pick(TTLS) : served.ttl();
    return new Edit(verb, key, ttl, marker.isEmpty() ? drawRecord(key) : marker);
  }

  private EditRequest request(String zoneEdit) {
    var request =
        ModelCluster.parse(
            EditRequest.class,
            "report_warnings: true changeset {%s}"
                .formatted(
                    zoneEdit.isEmpty()
                        ? ""
                        : "zones {origin: '%s' %s}".formatted(TimedZone.ID, zoneEdit)))
            .toBuilder();
    request.getChangesetBuilder().setRequestId(cluster.holder().node.requestId());
    return request.build();
  }

  private AdminGrpc.AdminBlockingStub admin() {
    return cluster.node(pick(ModelCluster.NODES)).node.admin();
  }

  private boolean write(String operations) throws Exception {
    return edit("operations {" + operations + "}");
  }

  private boolean edit(String zoneEdit) throws Exception {
    note(zoneEdit);
    return isCommitted(
        PreviewComparison.sendEdit(cluster.node(pick(ModelCluster.NODES)).node, request(zoneEdit)));
  }

  /// Also checks that the request has warned about each timed change that it dooms.
  private boolean isCommitted(PreviewComparison request) {
    if (!request.checkedOutcome().hasCommitted()) {
      note("(refused)");
      return false;
    }
    var warnings =
        request.replies().stream()
            .flatMap(it -> it.getImporting().getWarningsList().stream())
            .filter(it -> !it.getInformational())
            .toList()
            .toString();
    for (var id : withProblem(zone.changes())) {
      assertTrue(
          withProblem(changes).contains(id) || warnings.contains(id),
          () -> "no warning about " + zone.changes().get(id));
    }
    return true;
  }

  private boolean interfere() throws Exception {
    if (changes.isEmpty()) {
      return false;
    }
    var promise = pick(present());
    var key = pick(List.copyOf(promise.keys()));
    var own = promise.ownPart(key, records);
    var other = pick(NAMES.stream().filter(name -> !name.equals(key.owner())).toList());
    var edit =
        switch (random.nextInt(3)) {
          case 0 -> new Edit("replace", new RRsetKey(other, "CNAME"), pick(TTLS), key.owner());
          case 1 -> drawEdit(key, "");
          default ->
              new Edit(
                  "set",
                  key,
                  pick(TTLS),
                  own.equals(Data.NONE) ? drawRecord(key) : pick(List.copyOf(own.records())));
        };
    return write(edit.toString());
  }

  private boolean create() throws Exception {
    var key = drawKey();
    var promise = new TimedLedger.Promise();
    promise.marker = key.type().equals("A") ? "198.51.100." + (ledger.promises.size() + 1) : "";
    var edit = drawEdit(key, promise.marker);
    var timing = Timing.newBuilder();
    boolean isScheduled = random.nextBoolean();
    if (isScheduled) {
      timing.setAtMillis(nowMillis() + (10 + random.nextInt(90)) * MINUTE_MILLIS);
      if (random.nextInt(3) == 0) {
        timing.setLowerTtlSeconds(30);
      }
    }
    if (!isScheduled || random.nextInt(3) == 0) {
      timing.setForSeconds(60 * (10 + random.nextInt(90)));
    }
    promise.sharesRRsets =
        !timing.hasLowerTtlSeconds()
            && !key.type().equals("CNAME")
            && (edit.verb().equals("add")
                || (edit.verb().equals("remove_records") && !timing.hasForSeconds()));
    promise.startMillis = isScheduled ? timing.getAtMillis() : nowMillis();
    promise.endMillis =
        timing.hasForSeconds() ? promise.startMillis + timing.getForSeconds() * 1_000L : 0;
    note(edit + " " + timing);

    var request =
        TimedEditRequest.newBuilder()
            .setEdit(request("operations {" + edit + "}"))
            .setTiming(timing)
            .build();
    var admin = admin();
    var comparison =
        PreviewComparison.send(
            () -> Step.all(admin.planTimedChange(request)),
            () -> Step.all(admin.createTimedChange(request)));
    if (!isCommitted(comparison)) {
      return false;
    }
    var created =
        comparison.replies().stream()
            .filter(EditProgress::hasTimedChange)
            .findFirst()
            .orElseThrow()
            .getTimedChange();
    note("= " + created.getId());
    for (var line : created.getLinesList()) {
      var words = line.substring(1).split(" ", 5);
      (line.startsWith("-") ? promise.before : promise.after)
          .merge(
              new RRsetKey(words[0], words[3]),
              new Data(Integer.parseInt(words[1]), Set.of(words[4])),
              Data::plus);
    }
    ledger.promises.put(created.getId(), promise);
    if (!isScheduled) {
      ledger.started(promise, records);
    }
    return true;
  }

  private boolean end(String action) throws Exception {
    if (changes.isEmpty()) {
      return false;
    }
    var id = pick(presentIds());
    int seconds = action.equals("EXTEND") ? EXTENSION_SECONDS : 0;
    note(action + " " + id);
    var request =
        ModelCluster.parse(
                EndTimedChangeRequest.class,
                "origin: '%s' id: '%s' action: %s extend_seconds: %d"
                    .formatted(TimedZone.ID, id, action, seconds))
            .toBuilder()
            .setEdit(request(""))
            .build();
    var admin = admin();
    if (!isCommitted(
        PreviewComparison.send(
            () -> Step.all(admin.planTimedChangeEnd(request)),
            () -> Step.all(admin.endTimedChange(request))))) {
      return false;
    }
    var promise = ledger.promises.get(id);
    promise.isKept |= action.equals("CONFIRM");
    promise.endMillis += seconds * 1_000L;
    return true;
  }

  private boolean undo() throws Exception {
    var history = zone.history();
    var step = history.get(Math.max(0, history.size() - 1 - random.nextInt(4)));
    if (!edit("undo: " + Integer.toUnsignedString(step.getAfter().getSerial()))) {
      return false;
    }
    // The undo may have reverted an extension, or the undo of one.
    zone.changes()
        .forEach((id, change) -> {
          var promise = ledger.promises.get(id);
          for (var entry : change.getTimetableList()) {
            if (entry.getEvent() == TimetableEntry.Event.REVERT) {
              long extensionMillis = EXTENSION_SECONDS * 1_000L;
              promise.endMillis +=
                  Math.floorDiv(entry.getTimeMillis() - promise.endMillis, extensionMillis)
                      * extensionMillis;
            }
          }
        });
    return true;
  }

  /// Applies a file in which the RRsets of timed changes have their old, their new or other data.
  private boolean apply() throws Exception {
    var file = new TreeMap<>(records);
    for (var promise : present()) {
      var wanted = pick(List.of(promise.before, promise.after, promise.after, records));
      for (var key : promise.keys()) {
        var shared = TimedLedger.get(file, key).minus(promise.ownPart(key, file));
        file.put(
            key,
            shared.plus(
                promise
                    .ownPart(key, wanted)
                    .withTtl(Math.max(30, TimedLedger.get(wanted, key).ttl()))));
      }
    }
    var key = drawKey();
    file.put(
        key, random.nextInt(3) == 0 ? Data.NONE : new Data(pick(TTLS), Set.of(drawRecord(key))));
    file.values().removeIf(Data.NONE::equals);
    note(file);
    var directory = Files.createDirectories(cluster.directory.resolve("dns"));
    Files.writeString(directory.resolve("a.test.zone"), TimedZone.text(file));
    var result =
        random.nextBoolean()
            ? command.run("apply", directory, "--yes")
            : command.run("zone", "import", directory.resolve("a.test.zone"));
    note("exit " + result.code());
    assertTrue(Set.of(0, 3, 6).contains(result.code()), result::output);
    var next = checkTimedDataStays();
    for (var each : file.keySet()) {
      assertTrue(
          result.code() == 3 || !records.containsKey(each) || next.containsKey(each),
          () -> "the import has emptied " + each);
    }
    if (result.code() == 0) {
      file.keySet()
          .forEach(each ->
              assertTrue(
                  isApplied(each, file, next),
                  () -> "the edit of " + each + " was dropped: " + result.output()));
    }
    return result.code() != 3;
  }

  /// Whether the file's records of an RRset are served, or are those that its timed changes leave
  /// behind.
  private boolean isApplied(RRsetKey key, Map<RRsetKey, Data> file, Map<RRsetKey, Data> served) {
    var inFile = TimedLedger.get(file, key);
    var rest = TimedLedger.get(served, key);
    for (var promise : present()) {
      var own = promise.ownPart(key, file);
      if (promise.keys().contains(key)
          && own.records().equals(promise.ownPart(key, promise.outcome()).records())) {
        inFile = inFile.minus(own);
        rest = rest.minus(promise.ownPart(key, served));
      }
    }
    return inFile.records().equals(rest.records());
  }

  private Map<RRsetKey, Data> checkTimedDataStays() {
    var next = zone.records();
    for (var promise : present()) {
      promise
          .keys()
          .forEach(key ->
              assertEquals(
                  promise.ownPart(key, records),
                  promise.ownPart(key, next),
                  "the timed data of " + key));
    }
    return next;
  }

  private boolean setTtls() throws Exception {
    var node = cluster.holder().node;
    var header =
        node.header(TimedZone.ID).setFields(ZoneFields.newBuilder().setTtlSeconds(pick(TTLS)));
    assertTrue(node.importText(header, "").getLast().hasCommitted());
    checkTimedDataStays();
    return true;
  }

  private boolean replace() throws Exception {
    var addresses =
        records.entrySet().stream()
            .filter(it -> it.getKey().type().equals("A"))
            .flatMap(it -> it.getValue().records().stream())
            .toList();
    if (addresses.isEmpty()) {
      return false;
    }
    var old = pick(addresses);
    var next = pick(ADDRESSES);
    note(old + " " + next);
    command.expect(0, "record", "replace", old, next, "--yes");
    checkTimedDataStays();
    return true;
  }

  /// Lets the time pass until the next step is due. Returns false if no step remains.
  private boolean passTime() {
    var due =
        changes.values().stream()
            .flatMap(it -> it.getTimetableList().stream())
            .filter(it -> it.getEvent() != TimetableEntry.Event.OLD_ANSWERS_EXPIRE)
            .mapToLong(TimetableEntry::getTimeMillis)
            .min();
    if (due.isPresent()) {

      cluster.advanceTo(Math.max(nowMillis(), due.getAsLong()));
    }
    return due.isPresent();
  }

  @Override
  public void close() throws IOException {
    command.close();
    cluster.close();
    FileTrees.delete(cluster.directory);
  }
}
