package io.swarmdns.authority.sim;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogMember.Vote;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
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

/// A whole swarm for one seed: nodes, clients and faults, then peace, then the reckoning.
final class ClusterSimulation {
  /// Seconds of virtual time after the last fault, in which everything must have come to rest.
  private static final int QUIESCE_SECONDS_MAX = 300;

  /// Seconds after the last fault until edits must be possible again.
  private static final int EDITS_SECONDS_MAX = 60;

  /// Seconds within which an edit that nothing hinders has its outcome.
  private static final int PROBE_SECONDS_MAX = 20;

  /// Seconds within which an edit that nothing hinders is live on all nodes.
  private static final int LIVE_SECONDS_MAX = 10;

  /// One seed of so many goes on into a long peace.
  private static final int LONG_QUIET_ONE_IN = 15;

  /// One seed of so many has more digests than are kept.
  private static final int MANY_DIGESTS_IN = 10;

  /// Seconds within which a voter that stays dead is replaced: 60, and what it takes.
  private static final int REPLACED_SECONDS_MAX = 80;

  /// Seconds within which other servers have followed: a secondary that was down for some time is
  /// told after a pause as long.
  private static final int FOLLOWED_SECONDS_MAX = 330;

  /// Seconds within which a node that has just started knows which zones have expired.
  private static final int EXPIRED_SECONDS_MAX = 30;

  /// Seconds after which nothing is kept any more of an upload that ended with its client's death.
  private static final int FORGOTTEN_SECONDS = 601;

  private static final int SECOND = 1_000_000;
  private static final int NODES_MAX = 9;
  private static final int BUSY_CLIENTS = 6;
  private static final int STARTING_SECONDS_MAX = 60;
  private static final int GOSSIP_MICROS = 500_000;

  /// Looks in a row at which a node may still act as a leader that it no longer is.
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

  /// The servers around it; empty for every other seed.
  private final Optional<ExternalServers> external;

  private long lastDoneMicros;
  private int gossips;

  /// What a run came to.
  ///
  /// @param acknowledged edits
  /// @param applications of entries, over all nodes
  record Result(long traceHash, int acknowledged, int applications, long events) {}

  /// As many voters survive the loss of one for good.
  private static final int VOTERS_MIN = 3;

  /// Long logs take as long as many short ones.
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
  /// @throws Violation when something happened that must not
  static Result run(long seed) {
    return run(seed, null);
  }

  /// Runs one seed and tells what happens.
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
          Region.bytesInUse() - memoryBefore + " bytes of zones were not given back");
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
    waitFor("all are members", STARTING_SECONDS_MAX, this::missingMembers);
    // Editor faults need edits that share an entry, or that wait behind each other.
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
      waitFor("other servers are known", STARTING_SECONDS_MAX, () -> isKnown(world));
      world.start();
    });
    var faults = new FaultInjector(this, queue, random, trace, random.nextInt(1, 9) * SECOND);
    faults.start();
    editorFaults.start();
    int seconds = random.nextInt(10) == 0 ? 120 : random.nextInt(8, 40);
    queue.runUntil(queue.nowMicros() + (long) seconds * SECOND);
    trace.add("", "peace");
    faults.stop();
    editorFaults.stop();
    heal();
    external.ifPresent(ExternalServers::stopFaults);
    long quietMicros = queue.nowMicros();
    waitFor("edits are possible", EDITS_SECONDS_MAX, () -> lastDoneMicros > quietMicros);
    clients.forEach(SimClient::stop);
    waitFor("rest", QUIESCE_SECONDS_MAX, this::pendingWork);
    trace.add("", "rest");
    new QuiescentProbe(this, workload).run();
    waitFor("rest after the probe", QUIESCE_SECONDS_MAX, this::pendingWork);
    awaitExternalServers();
    oracle.checkAcknowledged(leaderNow().state());
    if (random.nextInt(LONG_QUIET_ONE_IN) == 0) {
      longQuietPeriod(); // in which requests are forgotten, too
    }
  }

  /// A node starts that has everything from its snapshot, and no entry of the log to apply.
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
      waitFor("other servers as they should be", FOLLOWED_SECONDS_MAX, world::missing);
      waitFor("rest after transfers", QUIESCE_SECONDS_MAX, this::pendingWork);
    });
  }

  private boolean isKnown(ExternalServers world) {
    var leader = leader();
    return leader != null
        && world.primaries().stream()
            .allMatch(it -> leader.state().settings().primarySource(it.origin()).isPresent());
  }

  /// What takes longer than faults last: the place of a voter that stays dead is given away, and
  /// what dead clients have left behind is forgotten.
  private void longQuietPeriod() {
    var victim = someVoter();
    boolean replaceable = leaderNow().log().members().stream().anyMatch(this::couldVote);
    trace.add("", "a voter dies for long", victim == null ? "none" : victim.name());
    if (victim != null) {
      String peer = PeerIds.of(victim.name(), victim.incarnation());
      victim.crash();
      if (replaceable) {
        waitFor(
            "successor of " + peer,
            REPLACED_SECONDS_MAX,
            () -> RaftPeer.voters(leaderNow().log().members()).contains(peer) ? "it votes" : "");
      }
    }
    external.ifPresent(ExternalServers::stopPrimaries);
    queue.runUntil(queue.nowMicros() + (long) FORGOTTEN_SECONDS * SECOND);
    if (victim != null) {
      restart(victim);
    }
    external.ifPresent(world -> {
      restartFromSnapshot();
      waitFor("end of answers", EXPIRED_SECONDS_MAX, world::expiryMismatch);
      world.stopFaults();
    });
    new QuiescentProbe(this, workload).editOnceMore();
    awaitExternalServers();
    waitFor("rest after long peace", QUIESCE_SECONDS_MAX, this::pendingWork);
    for (var machine : machines) {
      var node = machine.node();
      if (node != null && isEnrolled(leaderNow(), machine)) {
        var snapshot = node.state().snapshot();
        if (snapshot.isEmpty()) {
          throw new InvariantViolation(node.name() + " takes no snapshot at rest");
        }
        snapshot.get().close();
      }
    }
  }

  /// Whether a member that does not vote may be given a vote.
  private boolean couldVote(LogMember member) {
    var machine = named(PeerIds.node(member.peerId()));
    var enrolled = leaderNow().state().settings().nodes().get(machine.name());
    return !member.vote().isVoting()
        && machine.role() != Role.BACKUP
        && enrolled != null
        && !enrolled.getDraining();
  }

  /// A voter that does not lead, of three or more; null when there is none.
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
      throw new InvariantViolation("no leader in peace; " + statuses());
    }
    return leader;
  }

  /// Asks for an edit while nothing is broken, and lets time pass until it is known what became of
  /// it.
  @SuppressWarnings("ReferenceEquality") // a node is itself and nothing else
  EditOutcome submitWhenQuiet(SimEdit edit) {
    oracle.onEditStarted(edit);
    trace.add("", "probes", edit.text());
    long until = queue.nowMicros() + (long) PROBE_SECONDS_MAX * SECOND;
    while (queue.nowMicros() < until) {
      var machine = anyUp();
      var node = machine == null ? null : machine.node();
      var leader = leader();
      // One that was removed, and has not heard of it, may wait for a leader that is gone as well.
      if (machine != null && node != null && leader != null && isEnrolled(leader, machine)) {
        var outcome = node.edit(edit, true, until);
        // A node that was removed before peace may learn of it now, and end.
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
    throw new InvariantViolation("no answer at rest to " + edit.text() + "; " + statuses());
  }

  /// Asks at every node until it says that an edit is live at all, and checks that it is. A node
  /// that has just come may not be known to be ready yet, so that it is asked more than once.
  void requireLive(long index) {
    for (var machine : machines) {
      var node = machine.node();
      var leader = leader();
      if (node != null && leader != null && isEnrolled(leader, machine)) {
        waitFor(
            "live on all, as seen by " + node.name(),
            LIVE_SECONDS_MAX,
            () -> notLive(node, leader, index));
      }
    }
  }

  /// Which node does not answer with an edit at rest, as another one sees it; empty: all do.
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
      return "it still waits for entry " + index;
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
    return names.equals(enrolled) ? "" : "told of " + names + ", enrolled are " + enrolled;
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

  /// Nodes hear each other.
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

  /// What must hold at any time.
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
            node.name() + " does not lead, and takes edits or keeps proposals");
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

  /// A node that is no member any more: it was removed for good, or begins anew.
  private void leave(SimMachine machine) {
    trace.add(machine.name(), "was dismissed");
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
      machine.wipe(); // it had a log, or was about to get one, and may have voted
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

  /// An operator tells a node to leave, or to stay after all, or takes it out; not so many that too
  /// few are left.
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
      return; // its enrolment is still under way, and would bring it back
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

  /// As the admin service does: of no effect when it comes late, after the node was removed.
  private void drain(SimMachine machine, boolean seen, boolean draining) {
    change(
        SettingsChange.newBuilder()
            .addExpected(enrolment(machine, seen))
            .addSet(enrolment(machine, draining)));
  }

  /// Whether so few voters have lost their disks that nothing acknowledged is lost with this one.
  boolean mayBeWiped(SimMachine machine) {
    var leader = leader();
    if (leader == null || !leader.log().isSettled() || decommissioned.contains(machine.name())) {
      return false;
    }
    int voters = RaftPeer.voters(leader.log().members()).size();
    if (voters < VOTERS_MIN) {
      // Of two votes none can be spared: a change could neither be made nor taken back.
      return false;
    }
    var lost = new HashSet<String>();
    for (var member : leader.log().members()) {
      String peer = member.peerId();
      var of = named(PeerIds.node(peer));
      // A listener may be getting a vote just now: it counts as well.
      if (!isCurrentIncarnation(peer)
          || of == machine
          || (member.vote().isVoting() && oracle.isRemoved(of.name()))) {
        lost.add(peer);
      }
    }
    return lost.size() <= (voters - 1) / 2;
  }

  /// Whether the machine of this peer has not lost its disk since.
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

  /// Any machine that is up, or null.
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

  /// Whether a machine is one of the swarm's, as far as its leader knows.
  boolean isMember(SimMachine machine) {
    var leader = leader();
    return leader != null && isEnrolled(leader, machine);
  }

  /// Nobody is told of a change while a node still answers without it.
  void requireSerial(DomainName origin, int serial) {
    var now = zones().get(origin);
    if (now == null || SerialArithmetic.isAbove(serial, now.serial())) {
      return; // that was another zone of its name
    }
    for (var machine : machines) {
      var node = machine.node();
      var held = node == null || !node.isReady() ? null : node.store().lease(origin).orElse(null);
      if (held != null) {
        try (held) {
          if (isMember(machine) && SerialArithmetic.isAbove(serial, held.get().serial())) {
            throw new InvariantViolation(
                "told of serial %d of %s, and %s has %d"
                    .formatted(serial, origin, machine.name(), held.get().serial()));
          }
        }
      }
    }
  }

  /// Whether a node has not heard yet that a zone was deleted, and there is another now.
  boolean isOutdated(DomainName origin, SimNode node) {
    return node.state().position().index() < oracle.model().createdAt(origin);
  }

  /// All zones as they should be.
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
    /// What is missing; empty when nothing is.
    String missing();
  }

  private void waitFor(String what, int secondsMax, java.util.function.BooleanSupplier holds) {
    waitFor(what, secondsMax, (Condition) () -> holds.getAsBoolean() ? "" : "not so");
  }

  private void waitFor(String what, int secondsMax, Condition condition) {
    long until = queue.nowMicros() + (long) secondsMax * SECOND;
    String missing = condition.missing();
    while (!missing.isEmpty()) {
      if (queue.nowMicros() >= until) {
        throw new InvariantViolation(
            "no " + what + " after " + secondsMax + " s: " + missing + "; " + statuses());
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
      return "enrolled are " + settings.nodes().keySet();
    }
    return pendingMemberChange(leader);
  }

  /// What the leader has still to do for the members.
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
      return "members are " + are + ", enrolled " + wanted;
    }
    int voters = RaftPeer.voters(members).size();
    long odd = able % 2 == 0 ? able - 1 : able;
    if (voters < Math.min(settings.wantedVoters(), odd)) {
      return voters + " voters of " + able + ", wanted are " + settings.wantedVoters();
    }
    if (voters > settings.wantedVoters()) {
      return voters + " voters, wanted are " + settings.wantedVoters();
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
        return "draining " + member + " votes";
      }
      if (node != null && member.vote().isVoting() && node.getRole() == Role.PRIMARY) {
        var vote = node.getDraining() ? Vote.WITNESS : Vote.VOTER;
        boolean leads = member.peerId().equals(leader.peerId());
        if (member.vote() != vote && !(leads && node.getDraining())) {
          return member + " should be a " + vote;
        }
        if (leads && node.getDraining() && able > 0) {
          return "draining " + member + " leads";
        }
      }
    }
    return "";
  }

  /// A region with several voters while another has none and somebody who could vote.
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
            return member + " could vote in the place of " + voter + ", for " + region;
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
        return "a client still waits";
      }
    }
    var leader = leader();
    if (leader == null || !leader.log().isSettled()) {
      return "no leader, or members that change";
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

  /// What must hold when everything is at rest.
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
