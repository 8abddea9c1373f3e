package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.GossipNode;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.MembershipReconciler;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.OutcomeUnknownException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Runs a [MembershipReconciler] against a stub log and random events from a seed. At each tick,
/// the reconciler must make one of the requests that [MembershipModel] allows, or none if the model
/// allows none.
final class MembershipModelCheck {
  private static final int TICKS = 60;
  private static final int FIRST_PORT = 7_000;
  private static final String SELF = PeerIds.of("n0", 1);

  /// Silences and lags of zero, near the limits and well beyond them.
  private static final long[] SILENT_MILLIS = {0, 999, 1_000, 1_001, 60_000};

  private static final long[] LAGS = {0, 1, 999, 1_000, 1_001, 5_000};

  /// Commit indexes around the lag limit, where a member that has never responded could be mistaken
  /// for caught up.
  private static final long[] COMMITTED = {-1, 0, 998, 999, 1_000, 100_000};

  /// The intervals between ticks, chosen so that a silence can add up to exactly one minute.
  private static final long[] STEPS_MILLIS = {1, 999, 1_000, 2_000, 58_999, 59_000, 60_000};

  private final Random random;
  private final List<Node> nodes = new ArrayList<>();
  private final SettingsSource settings = new SettingsSource();
  private final RecordingLog log;
  private final MembershipModel model = new MembershipModel(SELF);
  private final MembershipReconciler reconciler;
  private long nowMillis = 1_800_000_000_000L;
  private boolean isLeader = true;
  private RecordingLog.@Nullable Request inFlight;

  private static final class Node {
    final String name;
    final Role role;
    final String region;
    boolean alive = true;
    int incarnation = 1;
    int port = FIRST_PORT;
    long aliveSinceMillis;

    Node(String name, Role role, String region, long aliveSinceMillis) {
      this.name = name;
      this.role = role;
      this.region = region;
      this.aliveSinceMillis = aliveSinceMillis;
    }

    String peerId() {
      return PeerIds.of(name, incarnation);
    }

    GossipNode gossipNode() {
      return new GossipNode(name, peerId(), name, port, region, aliveSinceMillis, true);
    }
  }

  MembershipModelCheck(long seed) {
    random = new Random(seed);
    log = new RecordingLog(SELF, Set.of(new LogMember(SELF, "n0", FIRST_PORT, Vote.VOTER)));
    reconciler =
        new MembershipReconciler(
            log,
            () -> GroupRoster.of(settings.now(), 0),
            () -> alive().values(),
            SELF,
            () -> Instant.ofEpochMilli(nowMillis));
  }

  void run() {
    setUp();
    for (int i = 0; i < TICKS; i++) {
      randomEvent();
      tickAndCheck();
      nowMillis += STEPS_MILLIS[random.nextInt(i < TICKS / 2 ? 4 : STEPS_MILLIS.length)];
    }
  }

  private void setUp() {
    int count = random.nextInt(3, 8);
    for (int i = 0; i < count; i++) {
      var role = i == 0 ? Role.PRIMARY : List.of(Role.values()).get(1 + random.nextInt(3));
      var node =
          new Node(
              "n" + i, i < 3 ? Role.PRIMARY : role, "r" + random.nextInt(3), nowMillis - 10_000);
      nodes.add(node);
      settings.set(enrolment(node, false));
      if (i > 0 && random.nextBoolean()) {
        log.apply(
            new MemberChange.Add(
                new LogMember(node.peerId(), node.name, node.port, Vote.LISTENER)));
        if (node.role == Role.PRIMARY) {
          log.apply(new MemberChange.Promote(node.peerId(), Vote.VOTER));
        }
        node.alive = random.nextInt(4) != 0; // Some nodes are dead from the start.
      }
    }
    settings.set(
        SettingsChange.newBuilder()
            .addSet(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
                    .setSwarm(
                        SwarmPolicy.newBuilder().setWantedVoters(1 + 2 * random.nextInt(3)))));
    progress();
  }

  private static SettingsChange.Builder enrolment(Node node, boolean draining) {
    return SettingsChange.newBuilder()
        .addSet(
            Setting.newBuilder()
                .setKey(Settings.key(Kind.NODE, node.name))
                .setNode(EnrolledNode.newBuilder().setRole(node.role).setDraining(draining)));
  }

  /// Applies a random event, which may have no effect.
  private void randomEvent() {
    var node = nodes.get(random.nextInt(nodes.size()));
    boolean isSelf = node.name.equals("n0");
    switch (random.nextInt(14)) {
      case 0, 1 -> node.alive = isSelf || !node.alive && revive(node);
      case 2 -> {
        if (!isSelf) {
          node.incarnation++;
          node.alive = revive(node);
        }
      }
      case 3 -> node.port++;
      case 4 -> settings.set(enrolment(node, true));
      case 5, 6 -> settings.set(enrolment(node, false));
      case 7 -> settings.set(SettingsChange.newBuilder().addRemove(key(node)));
      case 8 -> {
        isLeader = !isLeader;
        log.leading(isLeader);
        inFlight = null; // A pending request is irrelevant after a leadership change.
      }
      default -> isLeader = true;
    }
    log.leading(isLeader);
    if (random.nextInt(4) == 0) {
      progress();
    }
    var pending = inFlight;
    if (pending != null && random.nextInt(3) != 0) {
      complete(pending);
    }
  }

  private static io.swarmdns.proto.SettingKey key(Node node) {
    return Settings.key(Kind.NODE, node.name);
  }

  private boolean revive(Node node) {
    node.aliveSinceMillis = nowMillis + random.nextInt(-1, 2); // Simulates small clock adjustments.
    return true;
  }

  /// Sets a random commit index and random replication progress for each node.
  private void progress() {
    long committed = COMMITTED[random.nextInt(COMMITTED.length)];
    log.setCommitted(committed);
    for (var node : nodes) {
      if (random.nextInt(4) == 0) {
        log.forgetFollower(node.peerId());
      } else {
        boolean lags = random.nextInt(3) == 0;
        log.setMatchIndex(
            node.peerId(),
            Math.max(-1, committed - (lags ? LAGS[random.nextInt(LAGS.length)] : 0)),
            random.nextInt(3) == 0 ? SILENT_MILLIS[random.nextInt(SILENT_MILLIS.length)] : 100);
      }
    }
  }

  /// Completes the pending request, successfully or with a failure.
  private void complete(RecordingLog.Request asked) {
    inFlight = null;
    if (random.nextInt(4) == 0) {
      asked.done().completeExceptionally(new OutcomeUnknownException("injected", null));
      return;
    }
    if (asked.change() instanceof MemberChange change) {
      log.apply(change);
    } else {
      isLeader = random.nextBoolean();
      log.leading(isLeader);
    }
    asked.done().complete(null);
  }

  private Map<String, GossipNode> alive() {
    var alive = new TreeMap<String, GossipNode>();
    nodes.stream()
        .filter(node -> node.alive)
        .forEach(node -> alive.put(node.name, node.gossipNode()));
    return alive;
  }

  private void tickAndCheck() {
    var now = settings.now();
    var allowed =
        model.observe(
            new MembershipModel.Observation(
                nowMillis,
                isLeader,
                isLeader && inFlight == null,
                alive(),
                new HashMap<>(now.nodes()),
                now.wantedVoters(),
                log.status()));
    reconciler.tick();
    var asked = log.takeRequest();
    if (asked.isEmpty() != allowed.isEmpty()
        || asked.filter(it -> !allowed.contains(it.change())).isPresent()) {
      throw new InvariantViolation(
          "the reconciler requested "
              + asked
              + ", but the model allows "
              + allowed
              + "; live nodes "
              + alive()
              + ", "
              + log.status());
    }
    if (asked.isPresent()) {
      inFlight = asked.get();
    }
  }
}
