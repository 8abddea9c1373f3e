package io.swarmdns.authority.sim;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SerialArithmetic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Simulates a cluster for one seed. Runs nodes and clients while faults are injected, then stops
/// the faults, waits until the cluster is quiescent, and runs the final checks.
final class ClusterSimulation {
  /// The virtual time within which the cluster must become quiescent once faults have stopped.
  private static final int QUIESCE_SECONDS_MAX = 300;

  /// The time after the last fault within which edits must succeed again.
  private static final int EDITS_SECONDS_MAX = 60;

  /// The time within which an edit must have an outcome when there are no faults.
  private static final int PROBE_SECONDS_MAX = 20;

  /// The time within which an edit must be live on all nodes when there are no faults.
  private static final int LIVE_SECONDS_MAX = 10;

  /// One in this many seeds continues with a long period without client activity.
  private static final int LONG_QUIET_ONE_IN = 15;

  /// One in this many seeds applies more entries than the progress tracker keeps digests for.
  private static final int MANY_DIGESTS_IN = 10;

  /// The time within which a dead voter must be replaced: 60 seconds plus the time for the
  /// membership change.
  private static final int REPLACED_SECONDS_MAX = 80;

  /// The time within which external servers must catch up. The NOTIFY backoff for a secondary
  /// server can be as long as the server's downtime.
  private static final int FOLLOWED_SECONDS_MAX = 330;

  /// The time within which a restarted node must detect expired zones.
  private static final int EXPIRED_SECONDS_MAX = 30;

  /// The time after which the parts of an abandoned upload have been discarded.
  private static final int FORGOTTEN_SECONDS = 601;

  private static final int SECOND = 1_000_000;
  private static final int NODES_MAX = 9;
  private static final int BUSY_CLIENTS = 6;
  private static final int STARTING_SECONDS_MAX = 60;
  private static final int GOSSIP_MICROS = 500_000;

  /// The number of consecutive checks after which a deposed node must have stopped acting as
  /// leader.
  private static final int STALE_LEADER_CHECKS_MAX = 3;

  private static final int CHECK_MICROS = 1_000_000;

  private final EventQueue queue;
  private final RandomGenerator random;
  private final Trace trace;
  private final SimNetwork network;
  private final Oracle oracle;
  private final Workload workload;
  private final EditorFaults editorFaults;
  private final List<SimMachine> machines = new ArrayList<>();
  private final List<SimClient> clients = new ArrayList<>();
  private final Set<String> decommissioned = new HashSet<>();
  private final int snapshotEvery;
  private final int syncMicrosMax;

  /// The external primary and secondary servers; empty for odd seeds.
  private final Optional<ExternalServers> external;

  private long lastDoneMicros;
  private int gossips;

  /// The statistics of one run.
  ///
  /// @param acknowledged the number of acknowledged edits
  /// @param applications the number of log entries applied, summed over all nodes
  record Result(long traceHash, int acknowledged, int applications, long events) {}

  /// The minimum number of voters that tolerates the permanent loss of one.
  private static final int VOTERS_MIN = 3;

  /// One in this many seeds runs [GroupStateModelCheck], which takes as long as many ordinary
  /// seeds.
  private static final int LONG_ONE_IN = 100;

  private ClusterSimulation(
      long seed, java.util.function.@Nullable Consumer<String> reader, EditorFaults editorFaults) {
    this.editorFaults = editorFaults;
    queue = new EventQueue();
    random = new SplittableRandom(seed);
    trace = reader == null ? Trace.hashed(queue) : Trace.printedTo(queue, reader);
    network = new SimNetwork(queue, random, random.nextInt(500, 20_000));
    oracle = new Oracle(trace);
    workload = new Workload(random, oracle.model());
    snapshotEvery = random.nextInt(5, 60);
    syncMicrosMax = random.nextInt(500, 15_000);
    external =
        seed % 2 == 0
            ? Optional.of(new ExternalServers(this, queue, new SplittableRandom(~seed), trace))
            : Optional.empty();
    external.ifPresent(world -> oracle.model().onZoneCreated(world::onZoneCreated));
  }

  /// Runs one seed.
  ///
  /// @throws InvariantViolation if an invariant is violated
  static Result run(long seed) {
    return run(seed, null);
  }

  /// Runs one seed and passes its trace to `reader`.
  static Result run(long seed, java.util.function.@Nullable Consumer<String> reader) {
    return run(seed, reader, EditorFaults.none());
  }

  /// Runs one seed with exceptions in the editors, in addition to the other faults.
  static Result run(
      long seed, java.util.function.@Nullable Consumer<String> reader, EditorFaults editorFaults) {
    new VoterPlacementModelCheck(seed).run();
    new MembershipModelCheck(seed).run();
    new LiveWaitsModelCheck(seed, seed % MANY_DIGESTS_IN == 0).run();
    long memoryBefore = Region.bytesInUse();
    if (seed % LONG_ONE_IN == 1) {
      new GroupStateModelCheck(seed).run();
    }
    var cluster = new ClusterSimulation(seed, reader, editorFaults);
    try (var _ = new TraceAppender(cluster.trace)) {
      try {
        cluster.simulate();
        cluster.runFinalChecks();
      } finally {
        cluster.machines.forEach(SimMachine::crash);
      }
    }
    if (Region.bytesInUse() != memoryBefore) {
      throw new InvariantViolation(
          Region.bytesInUse() - memoryBefore + " bytes of zone memory were not released");
    }
    return new Result(
        cluster.trace.hash(),
        cluster.oracle.acknowledgedCount(),
        cluster.oracle.applications(),
        cluster.queue.scheduledCount());
  }

  private void simulate() {
    int nodes = random.nextInt(3, 7);
    boolean withWitness = random.nextInt(4) == 0;
    for (int i = 0; i < nodes; i++) {
      var role =
          i == 2 && withWitness
              ? Role.WITNESS
              : i < 3 || random.nextInt(3) == 0 ? Role.PRIMARY : Role.BACKUP;
      machine(role);
    }
    start(machines.getFirst(), SimNode.Start.FIRST);
    gossip();
    checkInvariants();
    int wanted = new int[] {1, 3, 3, 3, 5}[random.nextInt(5)];
    setUp(wanted);
    for (var machine : machines.subList(1, machines.size())) {
      start(machine, SimNode.Start.JOIN);
      enrol(machine);
    }
    waitFor("all nodes to become members", STARTING_SECONDS_MAX, this::missingMembers);
    // Editor faults need edits that share a log entry or are queued behind each other.
    int clientCount = editorFaults.isEnabled() ? BUSY_CLIENTS : random.nextInt(1, 4);
    int thinkMicrosMax = editorFaults.isEnabled() ? SECOND / 4 : 3 * SECOND;
    for (int i = 0; i < clientCount; i++) {
      var client =
          new SimClient(
              "c" + i, this, queue, random, trace, random.nextInt(200_000, thinkMicrosMax));
      clients.add(client);
      client.start();
    }
    external.ifPresent(world -> {
      change(world.settings());
      waitFor("the settings for external servers", STARTING_SECONDS_MAX, () -> isKnown(world));
      world.start();
    });
    var faults = new FaultInjector(this, queue, random, trace, random.nextInt(1, 9) * SECOND);
    faults.start();
    editorFaults.start();
    int seconds = random.nextInt(10) == 0 ? 120 : random.nextInt(8, 40);
    queue.runUntil(queue.nowMicros() + (long) seconds * SECOND);
    trace.add("", "faults stop");
    faults.stop();
    editorFaults.stop();
    heal();
    external.ifPresent(ExternalServers::stopFaults);
    long quietMicros = queue.nowMicros();
    waitFor("a committed edit", EDITS_SECONDS_MAX, () -> lastDoneMicros > quietMicros);
    clients.forEach(SimClient::stop);
    waitFor("quiescence", QUIESCE_SECONDS_MAX, this::pendingWork);
    trace.add("", "quiescent");
    new QuiescentProbe(this, workload).run();
    waitFor("quiescence after the probe", QUIESCE_SECONDS_MAX, this::pendingWork);
    awaitExternalServers();
    oracle.checkAcknowledged(leaderNow().state());
    if (random.nextInt(LONG_QUIET_ONE_IN) == 0) {
      longQuietPeriod(); // long enough for request outcomes to expire
    }
  }

  /// Restarts a follower that restores its whole state from a snapshot and has no log entries to
  /// apply.
  private void restartFromSnapshot() {
    var leader = leaderNow();
    for (var machine : machines) {
      var node = machine.node();
      if (node != null && !node.peerId().equals(leader.peerId()) && isEnrolled(leader, machine)) {
        node.log().requestSnapshot();
        queue.runUntil(queue.nowMicros() + SECOND);
        machine.crash();
        restart(machine);
        return;
      }
    }
  }

  private void awaitExternalServers() {
    external.ifPresent(world -> {
      waitFor("external servers to be in sync", FOLLOWED_SECONDS_MAX, world::missing);
      waitFor("quiescence after zone transfers", QUIESCE_SECONDS_MAX, this::pendingWork);
    });
  }

  private boolean isKnown(ExternalServers world) {
    var leader = leader();
    return leader != null
        && world.primaries().stream()
            .allMatch(
                it -> leader.state().settings().primarySource(ZoneId.of(it.origin())).isPresent());
  }

  /// Tests behaviour that takes longer than the injected faults last: a dead voter is replaced,
  /// secondary zones expire, and abandoned uploads are discarded.
  private void longQuietPeriod() {
    var victim = someVoter();
    boolean replaceable = leaderNow().log().members().stream().anyMatch(this::couldVote);
    trace.add("", "long outage of a voter", victim == null ? "none" : victim.name());
    if (victim != null) {
      String peer = PeerIds.of(victim.name(), victim.incarnation());
      victim.crash();
      if (replaceable) {
        waitFor(
            "the replacement of voter " + peer,
            REPLACED_SECONDS_MAX,
            () ->
                RaftPeer.voters(leaderNow().log().members()).contains(peer)
                    ? "it is still a voter"
                    : "");
      }
    }
    external.ifPresent(ExternalServers::stopPrimaries);
    queue.runUntil(queue.nowMicros() + (long) FORGOTTEN_SECONDS * SECOND);
    if (victim != null) {
      restart(victim);
    }
    external.ifPresent(world -> {
      restartFromSnapshot();
      waitFor("secondary zones to expire", EXPIRED_SECONDS_MAX, world::expiryMismatch);
      world.stopFaults();
    });
    new QuiescentProbe(this, workload).editOnceMore();
    awaitExternalServers();
    waitFor("quiescence after the long quiet period", QUIESCE_SECONDS_MAX, this::pendingWork);
    for (var machine : machines) {
      var node = machine.node();
      if (node != null && isEnrolled(leaderNow(), machine)) {
        var snapshot = node.state().snapshot();
        if (snapshot.isEmpty()) {
          throw new InvariantViolation(
              node.name() + " cannot take a snapshot although the cluster is quiescent");
        }
        snapshot.get().close();
      }
    }
  }

  /// Whether the member is a non-voting member that is eligible for promotion.
  private boolean couldVote(LogMember member) {
    var machine = named(PeerIds.node(member.peerId()));
    var enrolled = leaderNow().state().settings().nodes().get(machine.name());
    return !member.vote().isVoting()
        && machine.role() != Role.BACKUP
        && enrolled != null
        && !enrolled.getDraining();
  }

  /// Returns a voter other than the leader, or null if there are fewer than three voters.
  private @Nullable SimMachine someVoter() {
    var leader = leaderNow();
    var voters = RaftPeer.voters(leader.log().members()).stream().sorted().toList();
    return voters.size() < 3
        ? null
        : voters.stream()
            .filter(voter -> !voter.equals(leader.peerId()))
            .map(voter -> named(PeerIds.node(voter)))
            .findFirst()
            .orElse(null);
  }

  private SimNode leaderNow() {
    var leader = leader();
    if (leader == null) {
      throw new InvariantViolation("no leader although faults have stopped; " + statuses());
    }
    return leader;
  }

  /// Submits an edit while there are no faults, and advances time until the edit is committed or
  /// rejected.
  @SuppressWarnings("ReferenceEquality") // nodes are compared by identity
  EditOutcome submitWhenQuiet(SimEdit edit) {
    oracle.onEditStarted(edit);
    trace.add("", "probes", edit.text());
    long until = queue.nowMicros() + (long) PROBE_SECONDS_MAX * SECOND;
    while (queue.nowMicros() < until) {
      var machine = anyUp();
      var node = machine == null ? null : machine.node();
      var leader = leader();
      // A node that is unaware of its own removal may wait for a leader that no longer exists.
      if (machine != null && node != null && leader != null && isEnrolled(leader, machine)) {
        var outcome = node.edit(edit, true, until);
        // A node that was removed during the fault phase may detect that now and exit.
        while (!outcome.isDone() && machine.node() == node && queue.nowMicros() < until) {
          queue.runUntil(queue.nowMicros() + SECOND / 100);
        }
        if (outcome.isDone()
            && (outcome.join() instanceof EditOutcome.Committed
                || outcome.join() instanceof EditOutcome.Rejected)) {
          oracle.onOutcome(edit, outcome.join());
          return outcome.join();
        }
      }
      queue.runUntil(queue.nowMicros() + SECOND / 4);
    }
    throw new InvariantViolation(
        "no outcome for " + edit.text() + " although faults have stopped; " + statuses());
  }

  /// Checks that every node reports the edit as live on all nodes, and that the reports are true.
  /// Retries, because gossip may not yet show a recently started node as ready.
  void requireLive(long index) {
    for (var machine : machines) {
      var node = machine.node();
      var leader = leader();
      if (node != null && leader != null && isEnrolled(leader, machine)) {
        waitFor(
            node.name() + " to report the edit as live on all nodes",
            LIVE_SECONDS_MAX,
            () -> notLive(node, leader, index));
      }
    }
  }

  /// Describes why `node` does not report the edit as live on all nodes; empty if it does.
  private String notLive(SimNode node, SimNode leader, long index) {
    var told =
        node.live(
            index,
            (long) LIVE_SECONDS_MAX * SECOND,
            live -> oracle.onLiveReport(index, List.of(live)));
    long until = queue.nowMicros() + (long) LIVE_SECONDS_MAX * SECOND / 2;
    while (!told.isDone() && queue.nowMicros() < until) {
      queue.runUntil(queue.nowMicros() + SECOND / 100);
    }
    if (!told.isDone()) {
      return "the node is still waiting for entry " + index;
    }
    oracle.onLiveReport(index, told.join());
    var names = new java.util.TreeSet<String>();
    for (var live : told.join()) {
      names.add(live.getNode());
      var enrolled = leader.state().settings().nodes().get(live.getNode());
      boolean excused =
          enrolled != null && enrolled.getDraining() && live.getReason().equals("draining");
      if (!live.getLive() && !excused) {
        return live.toString();
      }
    }
    var enrolled = leader.state().settings().nodes().keySet();
    return names.equals(enrolled)
        ? ""
        : "the report covers " + names + ", but the enrolled nodes are " + enrolled;
  }

  private SimMachine machine(Role role) {
    var machine =
        new SimMachine(
            "n" + (machines.size() + 1),
            role,
            "r" + random.nextInt(3),
            new SimDisk(random, syncMicrosMax),
            queue,
            random.nextInt(4_000) - 2_000,
            snapshotEvery);
    machines.add(machine);
    oracle.addMachine(machine);
    return machine;
  }

  private void start(SimMachine machine, SimNode.Start how) {
    trace.add(machine.name(), "starts", how, PeerIds.of(machine.name(), machine.incarnation()));
    var process = new SimProcess(machine.name(), queue, random);
    network.listen(process);
    machine.attach(
        new SimNode(machine, process, network, oracle, external, editorFaults, how), process);
  }

  private void setUp(int wantedVoters) {
    oracle.setWantedVoters(wantedVoters);
    var first = machines.getFirst();
    var change =
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON))
                    .setFeatureLevel(FeatureLevel.CURRENT))
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                    .setSwarm(SwarmPolicy.newBuilder().setWantedVoters(wantedVoters)))
            .addSet(enrolment(first, false));
    change(change);
  }

  private static Setting enrolment(SimMachine machine, boolean draining) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.NODE, machine.name()))
        .setNode(EnrolledNode.newBuilder().setRole(machine.role()).setDraining(draining))
        .build();
  }

  private void enrol(SimMachine machine) {
    change(SettingsChange.newBuilder().addSet(enrolment(machine, false)));
  }

  private void change(SettingsChange.Builder change) {
    change.setRequestId(workload.nextId()).setAuthor("op");
    var operator = new SimClient("op", this, queue, random, trace, SECOND);
    clients.add(operator);
    operator.submit(new SimEdit.Settings(change.build()), () -> {});
  }

  /// Simulates one round of gossip between all running nodes that can reach each other.
  private void gossip() {
    queue.after(GOSSIP_MICROS, this::gossip);
    gossips++;
    for (var hearing : machines) {
      var here = hearing.node();
      if (here == null || !here.isRunning()) {
        continue;
      }
      for (var speaking : machines) {
        var there = speaking.node();
        if (there != null
            && there.isRunning()
            && network.connects(speaking.name(), hearing.name())
            && network.connects(hearing.name(), speaking.name())) {
          here.gossip().observe(there.metadata(), queue.nowMicros(), hearing.clock().millis());
        }
      }
      here.gossip().detectFailures(queue.nowMicros());
      if (gossips % 2 == 0) {
        here.resendProgress();
      }
    }
  }

  /// Periodically checks the invariants that must hold at all times.
  private void checkInvariants() {
    queue.after(CHECK_MICROS, this::checkInvariants);
    for (var machine : machines) {
      var node = machine.node();
      if (node == null) {
        continue;
      }
      oracle.checkReportedLive(node);
      external.ifPresent(world -> world.check(node));
      if (node.staleLeaderChecks() >= STALE_LEADER_CHECKS_MAX) {
        throw new InvariantViolation(
            node.name() + " is not the leader, but accepts edits or keeps proposals");
      }
      var reason = node.log().stopReason();
      if (reason.isPresent() && !machine.disk().isFull() && !isRecoverable(reason.get())) {
        throw new InvariantViolation(machine.name() + " has stopped: " + reason.get());
      }
      if (node.log().isRemoved()) {
        leave(machine);
      }
    }
  }

  private static boolean isRecoverable(String reason) {
    return reason.startsWith("nothing can be written");
  }

  /// Stops a node that was removed from the log. The node rejoins with an empty disk, unless an
  /// operator removed it from the cluster.
  private void leave(SimMachine machine) {
    trace.add(machine.name(), "was removed from the log");
    machine.crash();
    machine.wipe();
    if (oracle.isRemoved(machine.name())) {
      decommissioned.add(machine.name());
    } else {
      start(machine, SimNode.Start.JOIN);
    }
  }

  void restart(SimMachine machine) {
    if (machine.isUp() || decommissioned.contains(machine.name())) {
      return;
    }
    if (random.nextInt(5) == 0) {
      machine.moveLog();
    }
    if (RaftStore.existsOn(machine.disk())) {
      start(machine, SimNode.Start.RESTART);
      return;
    }
    if (!machine.isWiped()) {
      machine.wipe(); // It had a log or was about to get one, so it may have voted.
    }
    start(machine, SimNode.Start.JOIN);
  }

  void restartIfStopped(SimMachine machine) {
    var node = machine.node();
    if (node != null && node.log().stopReason().isPresent()) {
      machine.crash();
      restart(machine);
    }
  }

  private void heal() {
    network.heal();
    for (var machine : machines) {
      machine.disk().setLow(false);
      machine.disk().setFull(false);
      var process = machine.process();
      if (process != null && process.isPaused()) {
        process.resume();
      }
      restartIfStopped(machine);
      restart(machine);
    }
  }

  void addNode() {
    if (machines.size() < NODES_MAX) {
      var machine = machine(random.nextInt(3) == 0 ? Role.BACKUP : Role.PRIMARY);
      start(machine, SimNode.Start.JOIN);
      enrol(machine);
    }
  }

  /// Simulates an operator who drains a node, cancels draining or removes a node. Does not drain or
  /// remove a node if too few primary nodes would remain.
  void drainOrRemove(SimMachine machine) {
    var leader = leader();
    if (leader == null || oracle.isRemoved(machine.name())) {
      return;
    }
    long left =
        leader.state().settings().nodes().values().stream()
            .filter(node -> !node.getDraining() && node.getRole() == Role.PRIMARY)
            .count();
    var enrolled = leader.state().settings().nodes().get(machine.name());
    if (enrolled == null) {
      return; // The pending enrolment would add the node again.
    }
    if (enrolled.getDraining() && random.nextBoolean()) {
      drain(machine, true, false);
      return;
    }
    boolean oneIsLost =
        RaftPeer.voters(leader.log().members()).stream()
            .anyMatch(voter -> !isCurrentIncarnation(voter));
    if (left <= 3 || oneIsLost) {
      return;
    }
    if (random.nextBoolean()) {
      oracle.onDrain(machine.name());
      drain(machine, enrolled.getDraining(), true);
    } else {
      oracle.onRemove(machine.name());
      change(SettingsChange.newBuilder().addRemove(Settings.key(Kind.NODE, machine.name())));
    }
  }

  /// Sets the draining flag conditionally, as the admin service does, so that the change has no
  /// effect if the node is removed first.
  private void drain(SimMachine machine, boolean seen, boolean draining) {
    change(
        SettingsChange.newBuilder()
            .addExpected(enrolment(machine, seen))
            .addSet(enrolment(machine, draining)));
  }

  /// Whether this machine can lose its disk without the loss of acknowledged edits, given the
  /// voters that have already lost theirs.
  boolean mayBeWiped(SimMachine machine) {
    var leader = leader();
    if (leader == null || !leader.log().isSettled() || decommissioned.contains(machine.name())) {
      return false;
    }
    // Surplus voters do not count, because the leader may demote them before it notices the loss.
    int voters =
        Math.min(
            RaftPeer.voters(leader.log().members()).size(),
            leader.state().settings().wantedVoters());
    if (voters < VOTERS_MIN) {
      // With two voters, both are needed to complete or revert a membership change.
      return false;
    }
    var lost = new HashSet<String>();
    for (var member : leader.log().members()) {
      String peer = member.peerId();
      var of = named(PeerIds.node(peer));
      // Listeners count too, because a promotion may be in progress.
      if (!isCurrentIncarnation(peer)
          || of == machine
          || (member.vote().isVoting() && oracle.isRemoved(of.name()))) {
        lost.add(peer);
      }
    }
    return lost.size() <= (voters - 1) / 2;
  }

  /// Whether the peer ID belongs to the machine's current disk.
  private boolean isCurrentIncarnation(String peer) {
    var of = named(PeerIds.node(peer));
    return PeerIds.of(of.name(), of.incarnation()).equals(peer);
  }

  private SimMachine named(String name) {
    return machines.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  private @Nullable SimNode leader() {
    SimNode leader = null;
    for (var machine : machines) {
      var node = machine.node();
      if (node != null
          && node.isRunning()
          && node.log().status().role() == LogRole.LEADER
          && (leader == null || leader.log().status().term() < node.log().status().term())) {
        leader = node;
      }
    }
    return leader;
  }

  /// Returns a random machine that is up, or null if there is none.
  @Nullable SimMachine anyUp() {
    var up = machines.stream().filter(SimMachine::isUp).toList();
    return up.isEmpty() ? null : up.get(random.nextInt(up.size()));
  }

  void onOutcome(SimEdit edit, EditOutcome outcome) {
    oracle.onOutcome(edit, outcome);
    if (outcome instanceof EditOutcome.Committed) {
      lastDoneMicros = queue.nowMicros();
    }
  }

  List<SimMachine> machines() {
    return machines;
  }

  /// Whether the machine is enrolled according to the current leader.
  boolean isMember(SimMachine machine) {
    var leader = leader();
    return leader != null && isEnrolled(leader, machine);
  }

  /// Checks that every ready node serves at least the serial that was announced in a NOTIFY
  /// message.
  void requireSerial(DomainName origin, int serial) {
    var now = zones().get(origin);
    if (now == null || SerialArithmetic.isAbove(serial, now.serial())) {
      return; // The NOTIFY was for a deleted zone of the same name.
    }
    for (var machine : machines) {
      var node = machine.node();
      var held =
          node == null || !node.isReady()
              ? null
              : node.store().lease(ZoneId.of(origin)).orElse(null);
      if (held != null) {
        try (held) {
          if (isMember(machine) && SerialArithmetic.isAbove(serial, held.get().serial())) {
            throw new InvariantViolation(
                "NOTIFY announced serial %d of %s, but %s has serial %d"
                    .formatted(serial, origin, machine.name(), held.get().serial()));
          }
        }
      }
    }
  }

  /// Whether the node has not yet applied the latest creation of the zone, and so may hold a
  /// deleted zone of the same name.
  boolean isOutdated(DomainName origin, SimNode node) {
    return node.state().position().index() < oracle.model().createdAt(origin);
  }

  /// Returns the expected content of all zones, including secondary zones.
  SortedMap<DomainName, ModelZone> zones() {
    var zones = new TreeMap<>(oracle.model().zones());
    external.ifPresent(
        world -> world.primaries().forEach(primary -> zones.put(primary.origin(), primary.zone())));
    return zones;
  }

  SimNetwork network() {
    return network;
  }

  Oracle oracle() {
    return oracle;
  }

  Workload workload() {
    return workload;
  }

  private interface Condition {
    /// Describes why the condition does not hold; empty if it holds.
    String missing();
  }

  private void waitFor(String what, int secondsMax, java.util.function.BooleanSupplier holds) {
    waitFor(
        what, secondsMax, (Condition) () -> holds.getAsBoolean() ? "" : "the condition is false");
  }

  private void waitFor(String what, int secondsMax, Condition condition) {
    long until = queue.nowMicros() + (long) secondsMax * SECOND;
    String missing = condition.missing();
    while (!missing.isEmpty()) {
      if (queue.nowMicros() >= until) {
        throw new InvariantViolation(
            "timed out after "
                + secondsMax
                + " s waiting for "
                + what
                + ": "
                + missing
                + "; "
                + statuses());
      }
      queue.runUntil(queue.nowMicros() + SECOND / 4);
      missing = condition.missing();
    }
  }

  private String statuses() {
    var text = new StringBuilder();
    for (var machine : machines) {
      var node = machine.node();
      text.append('\n').append(machine.name()).append(' ');
      text.append(node == null ? "is down" : node.peerId() + " " + node.log().status());
    }
    return text.toString();
  }

  private String missingMembers() {
    var leader = leader();
    if (leader == null) {
      return "no leader";
    }
    var settings = leader.state().settings();
    if (settings.nodes().size() < machines.size()) {
      return "the enrolled nodes are " + settings.nodes().keySet();
    }
    return pendingMemberChange(leader);
  }

  /// Describes a membership change that the leader has yet to make; empty if there is none.
  private String pendingMemberChange(SimNode leader) {
    var settings = leader.state().settings();
    var members = leader.log().members();
    var wanted = new java.util.TreeSet<String>();
    long able = 0;
    for (var node : settings.nodes().entrySet()) {
      var machine = named(node.getKey());
      wanted.add(PeerIds.of(machine.name(), machine.incarnation()));
      if (machine.role() != Role.BACKUP && !node.getValue().getDraining()) {
        able++;
      }
    }
    var are = new java.util.TreeSet<String>();
    members.forEach(member -> are.add(member.peerId()));
    if (!are.equals(wanted)) {
      return "the log members are " + are + ", but the enrolled nodes are " + wanted;
    }
    int voters = RaftPeer.voters(members).size();
    long odd = able % 2 == 0 ? able - 1 : able;
    if (voters < Math.min(settings.wantedVoters(), odd)) {
      return voters
          + " voters of "
          + able
          + " eligible nodes, but the target is "
          + settings.wantedVoters();
    }
    if (voters > settings.wantedVoters()) {
      return voters + " voters, but the target is " + settings.wantedVoters();
    }
    String crowded = crowdedRegion(leader);
    if (!crowded.isEmpty()) {
      return crowded;
    }
    for (var member : members) {
      var node = settings.nodes().get(PeerIds.node(member.peerId()));
      if (node != null
          && node.getDraining()
          && member.vote().isVoting()
          && able >= settings.wantedVoters()) {
        return "the draining member " + member + " is still a voter";
      }
      if (node != null && member.vote().isVoting() && node.getRole() == Role.PRIMARY) {
        var vote = node.getDraining() ? Vote.WITNESS : Vote.VOTER;
        boolean leads = member.peerId().equals(leader.peerId());
        if (member.vote() != vote && !(leads && node.getDraining())) {
          return member + " should be a " + vote;
        }
        if (leads && node.getDraining() && able > 0) {
          return "the draining member " + member + " is still the leader";
        }
      }
    }
    return "";
  }

  /// Describes a region that has several voters while another region has an eligible node but no
  /// voter; empty if there is none.
  private String crowdedRegion(SimNode leader) {
    var voters = RaftPeer.voters(leader.log().members());
    var regions = voters.stream().map(peer -> named(PeerIds.node(peer)).region()).toList();
    for (var member : leader.log().members()) {
      var machine = named(PeerIds.node(member.peerId()));
      if (couldVote(member) && !regions.contains(machine.region())) {
        for (String voter : voters) {
          var region = named(PeerIds.node(voter)).region();
          if (!voter.equals(leader.peerId())
              && regions.stream().filter(region::equals).count() > 1) {
            return member
                + " should replace "
                + voter
                + ", because region "
                + region
                + " has several voters";
          }
        }
      }
    }
    return "";
  }

  private static boolean isEnrolled(SimNode leader, SimMachine machine) {
    return leader.state().settings().nodes().containsKey(machine.name());
  }

  private String pendingWork() {
    for (var client : clients) {
      if (client.isBusy()) {
        return "a client is still waiting";
      }
    }
    var leader = leader();
    if (leader == null || !leader.log().isSettled()) {
      return "no leader, or a membership change is in progress";
    }
    String missing = pendingMemberChange(leader);
    if (!missing.isEmpty()) {
      return missing;
    }
    for (var machine : machines) {
      var node = machine.node();
      if (node == null || !isEnrolled(leader, machine)) {
        continue;
      }
      if (node.log().status().appliedIndex() < leader.log().status().committedIndex()) {
        return machine.name() + " is behind: " + node.log().status();
      }
      if (!node.isReady()) {
        return machine.name() + " is not ready";
      }
      if (editorFaults.isEnabled() && !node.isEditorIdle()) {
        return "the editor of " + machine.name() + " still has work";
      }
    }
    return "";
  }

  /// Checks the invariants that must hold once the cluster is quiescent.
  private void runFinalChecks() {
    var leader = leader();
    if (leader == null) {
      throw new InvariantViolation("no leader at the end");
    }
    FinalChecks.checkContent(leader, zones());
    for (var machine : machines) {
      var node = machine.node();
      if (node != null && isEnrolled(leader, machine)) {
        oracle.checkReportedLive(node);
        FinalChecks.checkDigest(node);
        FinalChecks.checkNothingPending(node);
        oracle.histories().check(node.name(), node.state());
        FinalChecks.checkSame(leader, node, oracle.requests());
      }
    }
  }
}
