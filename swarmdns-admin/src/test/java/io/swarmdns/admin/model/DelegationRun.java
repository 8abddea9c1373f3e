package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.backup.SavedZoneStreams;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Runs random commands on nested zones, some of which have managed delegations. See
/// [DelegationModel] for the expectations.
final class DelegationRun implements AutoCloseable {
  private static final String TOP = "a.test.";
  private static final String OVERLAY = "a.test..office";
  static final List<String> ZONES =
      List.of(
          TOP,
          "b.a.test.",
          "c.b.a.test.",
          "d.a.test.",
          OVERLAY,
          "b.a.test..office",
          "e.a.test..office");

  private static final int FIRST_ZONES = 4;
  private static final int STEPS = 36;

  /// Longer than each wait of the default signing policy for these zones.
  private static final Duration STAGE = Duration.ofHours(26);

  /// The interval at which the job retries a delegation that it could not update.
  private static final Duration RETRY_OF_BLOCKED = Duration.ofSeconds(30);

  /// More than a rollover or the removal of the signatures needs.
  private static final int STAGES_MAX = 8;

  private final ModelCluster cluster;
  private final DelegationModel model;
  private final RandomGenerator random;
  private final StringBuilder trace;
  private final List<Backup> backups = new ArrayList<>();
  private ModelCommandLine command;
  private int markers;

  /// @param groups the placement group of each saved zone
  private record Backup(
      ModelBackup saved, Map<String, String> parents, Map<String, Integer> groups) {}

  @FunctionalInterface
  private interface Action {
    /// Returns whether the operation had its typical effect.
    boolean run(DelegationRun run, String zone) throws Exception;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The actions have no state.
  enum Operation {
    CREATE(3, DelegationRun::create),
    DELEGATE(3, DelegationRun::delegate),
    DELEGATE_AS_LIMITED_AUTHOR(1, DelegationRun::delegateAsLimitedAuthor),
    END_DELEGATION(1, DelegationRun::endDelegation),
    CHANGE_SERVERS(3, DelegationRun::changeServers),
    EDIT_MANAGED_RECORD(1, DelegationRun::editManagedRecord),
    SIGN(3, (run, zone) -> run.attempt("zone sign " + zone)),
    SIGN_BY_DEFAULT(1, (run, _) -> run.chooseDefaultSigning()),
    ROLL(2, DelegationRun::roll),
    UNSIGN(1, (run, zone) -> run.attempt("zone unsign " + zone)),
    WAIT(3, (run, _) -> run.pass(2)),
    CHANGE_PRIVACY(2, DelegationRun::changePrivacy),
    PROTECT(1, (run, zone) -> run.attempt("zone set " + zone + " --protect")),
    LOCK(1, DelegationRun::toggleLock),
    ROLL_BACK(
        1,
        (run, zone) ->
            run.attempt(
                "zone rollback " + zone + " " + (run.model.info(zone).getSerial() - 1) + " --yes")),
    APPLY(1, DelegationRun::apply),
    DELETE(2, DelegationRun::delete),
    UNDELETE(3, DelegationRun::undelete),
    BACK_UP(1, (run, _) -> run.backUp()),
    RESTORE_ZONE(1, DelegationRun::restoreZone),
    RESTORE_CLUSTER(1, (run, _) -> run.restoreCluster()),
    MOVE(
        1,
        (run, zone) ->
            run.attempt(
                "zone move " + zone + " " + run.random.nextInt(ModelCluster.LAST_GROUP + 1))),
    CHANGE_LEADER(1, (run, _) -> run.changeLeader());

    private final int weight;
    private final Action action;

    Operation(int weight, Action action) {
      this.weight = weight;
      this.action = action;
    }
  }

  DelegationRun(long seed, Path home, ClusterCa authority, StringBuilder trace) throws Exception {
    this.trace = trace;
    random = new SplittableRandom(seed);
    cluster = new ModelCluster(home, authority, SizeThresholds.DEFAULT);
    model = new DelegationModel(cluster);
    command = new ModelCommandLine(cluster);
  }

  /// Returns the operations and cases that have occurred.
  Set<Object> run() throws Exception {
    assertTrue(attempt("view create office --from 10.0.0.0/8"));
    if (oneIn(3)) {
      chooseDefaultSigning();
    }
    assertTrue(create(TOP));
    for (int i = 0; i < FIRST_ZONES; i++) {
      perform(Operation.CREATE);
    }
    backUp();
    var operations =
        Stream.of(Operation.values())
            .flatMap(it -> Collections.nCopies(it.weight, it).stream())
            .toList();
    for (int step = 0; step < STEPS; step++) {
      perform(pick(operations));
    }
    pass(STAGES_MAX);
    model.checkFinished();
    return model.seen;
  }

  private void perform(Operation operation) throws Exception {
    var zones = ZONES.stream().filter(candidates(operation)).toList();
    if (!zones.isEmpty() && operation.action.run(this, pick(zones))) {
      model.seen.add(operation);
    }
    cluster.settle("");
    advance(RETRY_OF_BLOCKED);
  }

  private Predicate<String> candidates(Operation operation) {
    return switch (operation) {
      case CREATE -> zone -> !model.exists(zone);
      case UNDELETE -> zone -> !model.exists(zone) && model.formerParents.containsKey(zone);
      case END_DELEGATION, EDIT_MANAGED_RECORD, LOCK, ROLL -> model.parents::containsKey;
      default -> model.parents.isEmpty() || oneIn(2) ? model::exists : model.parents::containsKey;
    };
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private ModelCommandLine.Result execute(String line) throws Exception {
    var result = command.run((Object[]) line.split(" "));
    trace.append(
        "\n  %s -> %d %s"
            .formatted(line, result.code(), result.code() == 0 ? "" : result.output().strip()));
    return result;
  }

  /// Returns whether the command has succeeded. Otherwise, the node must have refused it.
  private boolean attempt(String line) throws Exception {
    var result = execute(line);
    assertTrue(Set.of(0, 3).contains(result.code()), result.output());
    return result.code() == 0;
  }

  /// Returns a new name server for a zone, in the syntax of `--ns`.
  private String newServer(String zone) {
    markers++;
    return oneIn(2)
        ? "m%d.example.".formatted(markers)
        : "m%d.%s=192.0.2.%1$d".formatted(markers, DelegationModel.origin(zone));
  }

  private boolean create(String zone) throws Exception {
    if (zone.equals(OVERLAY)) {
      return attempt("zone create " + zone + " --overlay");
    }
    boolean delegates = !zone.equals(TOP) && !oneIn(3);
    var line =
        "zone create %s --ns %s --group %d"
            .formatted(zone, newServer(zone), random.nextInt(ModelCluster.LAST_GROUP + 1));
    boolean isDone =
        attempt(
            line
                + (oneIn(zone.equals(TOP) ? 10 : 5) ? " --private" : "")
                + (delegates ? " --delegate" : " --no-delegate")
                + " --override exposure,outage");
    if (isDone) {
      cluster.settle("");
      model.checkDefaultSigning(zone);
    }
    if (isDone && delegates) {
      noteDelegation(zone);
    }
    assertEquals(isDone, model.exists(zone), "a refusal has left the zone");
    return isDone;
  }

  private void noteDelegation(String child) {
    var parent = model.enclosing(child).orElseThrow();
    assertTrue(model.isAllowed(parent, child), child + " must not be delegated");
    model.parents.put(child, parent);
  }

  private boolean delegate(String child) throws Exception {
    if (attempt("zone set " + child + " --delegate")) {
      noteDelegation(child);
      return true;
    }
    var parent =
        model
            .enclosing(child)
            .filter(zone -> model.isAllowed(zone, child))
            .filter(zone -> zone.equals(model.parents.getOrDefault(child, zone)));
    assertTrue(parent.isEmpty() || model.hasLocks(parent.get()), "the refusal has no reason");
    return false;
  }

  /// Returns whether the author was refused for lack of access to the parent zone.
  private boolean delegateAsLimitedAuthor(String child) throws Exception {
    var author = LimitedAuthor.administrator(cluster.node("n1").node, List.of(child));
    long entries = cluster.entryCount();
    boolean ends = model.parents.containsKey(child) && oneIn(2);
    command.caller = author.caller();
    var result = execute("zone set " + child + (ends ? " --no-delegate" : " --delegate"));
    command.caller = new Caller.LocalOwner();
    assertNotEquals(0, result.code());
    assertEquals(entries, cluster.entryCount());
    return result.output().contains("not allowed to change the parent zone");
  }

  private boolean endDelegation(String child) throws Exception {
    var parent = model.parents.remove(child);
    var before =
        parent == null ? List.of() : model.records(parent, DelegationModel.origin(child), "NS");
    assertTrue(attempt("zone set " + child + " --no-delegate"));
    cluster.settle("");
    if (parent != null) {
      assertEquals(before, model.records(parent, DelegationModel.origin(child), "NS"));
    }
    return parent != null;
  }

  private boolean changeServers(String zone) throws Exception {
    var origin = DelegationModel.origin(zone);
    var parent = model.parents.get(zone);
    boolean wasCurrent = parent != null && !model.isBlocked(zone);
    var former = model.records(zone, origin, "NS");
    var server = newServer(zone).split("=", 2);
    if (server.length > 1
        && !attempt("record set %s %s A %s".formatted(zone, server[0], server[1]))) {
      return false;
    }
    if (!attempt("record set %s @ NS %s".formatted(zone, server[0]))) {
      return false;
    }
    cluster.settle("");
    if (wasCurrent && !model.isBlocked(zone)) {
      former.forEach(host -> assertEquals(List.of(), model.records(parent, host, "A"), "old glue"));
    }
    return true;
  }

  private boolean editManagedRecord(String child) throws Exception {
    var parent = model.parents.get(child);
    if (parent != null) {
      assertFalse(
          attempt(
              "record set %s %s NS other.example."
                  .formatted(parent, DelegationModel.origin(child))));
    }
    return parent != null;
  }

  private boolean chooseDefaultSigning() {
    boolean signs = !oneIn(4);
    trace.append("\n  sign by default: ").append(signs);
    var _ =
        cluster
            .holder()
            .node
            .admin()
            .setZoneDefaults(ZoneDefaults.newBuilder().setSign(signs).build());
    return signs;
  }

  /// Leaves the zone in the middle of a rollover.
  private boolean roll(String zone) throws Exception {
    if (!model.info(zone).getIsSigned() && attempt("zone sign " + zone)) {
      pass(2);
    }
    return attempt("dnssec roll " + zone);
  }

  private boolean pass(int stages) throws InterruptedException {
    trace.append("\n  wait for ").append(STAGE.multipliedBy(stages));
    for (int stage = 0; stage < stages; stage++) {
      advance(STAGE);
    }
    return true;
  }

  private void advance(Duration time) throws InterruptedException {
    for (var node : cluster.nodes()) {
      var other = node == cluster.holder() ? "n1" : "n2";
      node.node.groups.values().forEach(group -> group.assumeCurrent(other));
    }
    cluster.advanceTo(cluster.holder().node.context.clock().millis() + time.toMillis());
    cluster.settle("");
    model.check();
  }

  private boolean changePrivacy(String zone) throws Exception {
    boolean publishes = model.info(zone).getPrivate();
    boolean isDone = attempt("zone set " + zone + (publishes ? " --public" : " --private"));
    if (isDone && publishes) {
      model.publishOrdinaryRecords(zone);
    }
    return isDone;
  }

  private boolean toggleLock(String child) throws Exception {
    var parent = model.parents.get(child);
    if (parent == null) {
      return false;
    }
    var record = parent + " " + DelegationModel.origin(child) + " NS";
    return attempt((model.hasLocks(parent) ? "record unlock " : "record lock ") + record);
  }

  /// Applies an export, after the zone has changed or with the opposite setting.
  private boolean apply(String zone) throws Exception {
    var files = Files.createTempDirectory(cluster.directory, "export").resolve("dns");
    assertTrue(attempt("export " + files));
    var diff = execute("diff " + files);
    if (model.parents.keySet().stream().noneMatch(model::isBlocked)) {
      assertEquals(0, diff.code(), diff.output());
    }
    boolean delegates = !model.parents.containsKey(zone);
    var declaration = Files.createTempDirectory(cluster.directory, "settings");
    Files.writeString(
        declaration.resolve("settings.yaml"),
        "version: swarmdns/1\nzones: [{name: '%s', delegate: %s}]\n".formatted(zone, delegates));
    boolean isDone = execute("apply " + declaration + " --yes").code() == 0;
    if (isDone && delegates) {
      noteDelegation(zone);
    } else if (isDone) {
      model.parents.remove(zone);
    }
    return isDone;
  }

  private boolean delete(String zone) throws Exception {
    if (!attempt("zone delete " + zone + " --yes")) {
      return false;
    }
    cluster.settle("");
    model.parents.values().removeIf(zone::equals);
    model.formerParents.values().removeIf(zone::equals);
    var parent = model.parents.remove(zone);
    model.formerParents.compute(zone, (_, _) -> parent);
    // An overlay inherits the delegation of its base zone again.
    if (parent != null && !model.hasLocks(parent) && !parent.equals(OVERLAY)) {
      assertEquals(List.of(), model.records(parent, DelegationModel.origin(zone), "NS"));
      assertEquals(List.of(), model.records(parent, DelegationModel.origin(zone), "DS"));
    }
    return parent != null;
  }

  /// Returns whether a delegation has come back.
  private boolean undelete(String zone) throws Exception {
    var parent = model.formerParents.get(zone);
    boolean wasRemoved =
        parent != null && model.records(parent, DelegationModel.origin(zone), "NS").isEmpty();
    if (!attempt("zone undelete " + zone) || parent == null) {
      return false;
    }
    cluster.settle("");
    boolean isBack = !model.info(zone).getDelegatedIn().isEmpty();
    if (wasRemoved) {
      assertEquals(model.isAllowed(parent, zone), isBack, "the delegation has come back");
    }
    if (isBack) {
      model.parents.put(zone, parent);
    }
    return isBack;
  }

  private boolean backUp() throws IOException {
    trace.append("\n  backup ").append(backups.size());
    var groups = new TreeMap<String, Integer>();
    ZONES.stream()
        .filter(model::exists)
        .forEach(zone -> groups.put(zone, model.info(zone).getGroup()));
    return backups.add(
        new Backup(ModelBackup.take(cluster, new Model()), Map.copyOf(model.parents), groups));
  }

  private boolean restoreZone(String zone) throws Exception {
    var backup = pick(backups);
    if (!backup.groups.containsKey(zone)) {
      return false;
    }
    trace.append("\n  restore %s from backup %d".formatted(zone, backups.indexOf(backup)));
    var id = ZoneId.parse(zone);
    try (var group = backup.saved.open(backup.groups.get(zone), Set.of(id));
        var version = group.lease(id).orElseThrow()) {
      var stream =
          new SavedZoneStreams(id, cluster.settings()).of(version.get(), backup.saved.settings());
      var node = cluster.holder().node;
      var outcome = node.importStream(node.header(zone).setRestoreKeys(true), stream);
      trace.append(outcome.hasCommitted() ? "" : " -> " + outcome);
      return outcome.hasCommitted();
    }
  }

  private boolean restoreCluster() throws Exception {
    var backup = backups.getLast();
    trace.append("\n  restore the cluster from backup ").append(backups.size() - 1);
    command.close();
    cluster.replace(RestoreOperations.merge(backup.saved, cluster));
    command = new ModelCommandLine(cluster);
    cluster.settle("");
    cluster.node("n1").node.cleanUp();
    cluster.node("n1").node.cleanUp();
    model.parents.clear();
    model.parents.putAll(backup.parents);
    model.formerParents.clear();
    cluster.settle("");
    backups.clear();
    return backUp();
  }

  private boolean changeLeader() throws Exception {
    int group = random.nextInt(ModelCluster.LAST_GROUP);
    trace.append("\n  restart n2, and change the leader of group ").append(group);
    cluster.restart("n2");
    cluster.log(group).elect(cluster.log(group).leader().equals("n1") ? "n2" : "n1");
    return true;
  }

  @Override
  public void close() throws IOException {
    command.close();
    cluster.close();
  }
}
