package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.swarmdns.admin.SharedEntries;
import io.swarmdns.admin.TestCluster;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/// Two nodes with three placement groups. Only the second node holds the last group.
final class ModelCluster implements AutoCloseable {
  static final List<String> NODES = List.of("n1", "n2");
  static final int LAST_GROUP = 2;

  /// The overrides for tests whose subject is not harm, which [RandomRefusalsTest] draws.
  static final List<String> HARM = List.of("exposure", "outage");

  /// Longer than the batching delays and polling intervals of the jobs.
  private static final long ROUND_MILLIS = 2_500;

  /// The time after a full hour of the run at which the operations take place.
  static final long REST_MILLIS = 60_000;

  private static final int QUIET_ROUNDS = 2;
  private static final int ROUNDS_MAX = 40;

  final ModelPrimary primary;
  final Path directory;
  private final ClusterCa authority;
  private final SizeThresholds thresholds;
  private final AtomicLong clockMillis = new AtomicLong();
  private final Map<String, ModelNode> nodes = new TreeMap<>();
  private final Map<String, Path> statisticsFiles = new HashMap<>();
  private final long firstHourMillis = System.currentTimeMillis() - REST_MILLIS;
  private TestCluster shared;
  private final boolean ownsPrimary;
  private long primarySerial;

  ModelCluster(Path directory, ClusterCa authority, SizeThresholds thresholds) throws Exception {
    this(directory, authority, thresholds, Optional.empty());
  }

  private ModelCluster(
      Path directory,
      ClusterCa authority,
      SizeThresholds thresholds,
      Optional<ModelPrimary> sharedPrimary)
      throws Exception {
    ownsPrimary = sharedPrimary.isEmpty();
    primary = ownsPrimary ? new ModelPrimary() : sharedPrimary.get();
    this.directory = directory;
    this.authority = authority;
    this.thresholds = thresholds;
    shared = new TestCluster(authority, clockMillis);
    found(new SharedEntries("n1"));
  }

  /// Returns an empty cluster that reaches the same primary server.
  ModelCluster emptyTwin() throws Exception {
    return new ModelCluster(directory, authority, thresholds, Optional.of(primary));
  }

  private void found(SharedEntries root) throws Exception {
    shared.logs.putAll(
        Map.of(0, root, 1, new SharedEntries("n2"), LAST_GROUP, new SharedEntries("n2")));
    for (var name : NODES) {
      restart(name);
    }
    runJobs(); // After a restore, jobs can run before the first change of the settings.
    var first = node("n1").node;
    first.set(
        parse(Setting.class, "key {kind: FEATURE_LEVEL} feature_level: " + FeatureLevel.CURRENT));

    for (var name : NODES) {
      first.enrol(name, Role.PRIMARY, true);
      node(name).node.groups.keySet().forEach(node(name).node::announce);
    }
    first.set(
        parse(
            Setting.class,
            "key {kind: PLACED_GROUP name: '1'} placed_group {nodes: ['n1', 'n2'] founded: true}"));
    first.set(
        parse(
            Setting.class,
            "key {kind: PLACED_GROUP name: '2'} placed_group {nodes: 'n2' founded: true}"));
  }

  static <T extends Message> T parse(Class<T> type, String text) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /// Replaces the cluster with a new one that starts from a snapshot at index 1.
  void replace(ByteString snapshot) throws Exception {
    nodes.values().forEach(ModelNode::close);
    nodes.clear();
    shared = new TestCluster(authority, clockMillis);
    var root = new SharedEntries("n1");
    root.entries.addAll(Collections.nCopies(2, new CommittedEntries.Entry(1, 0, new byte[0])));
    root.snapshot = Optional.of(new SharedEntries.Snapshot(1, 1, snapshot));
    found(root);
  }

  void loseLastGroup() throws Exception {
    shared.logs.put(LAST_GROUP, new SharedEntries("n2"));
    restart("n2");
  }

  void restart(String name) throws Exception {
    Optional.ofNullable(nodes.remove(name)).ifPresent(ModelNode::close);
    var home = Files.createTempDirectory(directory, name);
    var saved = statisticsFiles.put(name, home.resolve("statistics"));
    if (saved != null) {
      Files.move(saved, home.resolve("statistics"));
    }
    var node = new TestNode(name, home, shared);
    node.open(1);
    if (name.equals("n2")) {
      node.open(LAST_GROUP);
    }
    nodes.put(name, new ModelNode(node, thresholds, primary, clockMillis::get));
  }

  ModelNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  Collection<ModelNode> nodes() {
    return nodes.values();
  }

  /// The node that holds all groups.
  ModelNode holder() {
    return node("n2");
  }

  Settings settings() {
    return holder().node.state.settings();
  }

  SharedEntries log(int group) {
    return Objects.requireNonNull(shared.logs.get(group));
  }

  Lease<ZoneVersion> lease(String id) {
    return holder().node.context.served().lease(ZoneId.parse(id)).orElseThrow();
  }

  /// Returns a serial above all earlier serials.
  long nextPrimarySerial() {
    primarySerial += 1_000_000;
    return primarySerial;
  }

  /// Returns the start of the current hour of the run, or of a later one.
  long hour(int later) {
    long hours =
        (holder().node.context.clock().millis() - firstHourMillis) / ModelTimedChange.HOUR_MILLIS;
    return firstHourMillis + (hours + later) * ModelTimedChange.HOUR_MILLIS;
  }

  void advanceTo(long millis) {
    clockMillis.addAndGet(millis - holder().node.context.clock().millis());
  }

  /// Advances the time until the jobs commit nothing more.
  void settle(String downTarget) throws InterruptedException {
    nodes().forEach(node -> node.reportHealth(downTarget));
    int quiet = 0;
    for (int round = 0; quiet < QUIET_ROUNDS; round++) {
      assertTrue(round < ROUNDS_MAX, "the jobs never finish");
      long before = entryCount();
      runJobs();
      clockMillis.addAndGet(ROUND_MILLIS);
      runJobs();
      quiet = entryCount() == before ? quiet + 1 : 0;
    }
  }

  void runJobs() throws InterruptedException {
    for (var node : nodes()) {
      awaitListeners();
      node.scheduler.runUntilIdle();
    }
  }

  void awaitListeners() {
    shared.logs.values().forEach(SharedEntries::awaitListeners);
  }

  long entryCount() {
    return shared.logs.values().stream().mapToLong(log -> log.entries.size()).sum();
  }

  @Override
  public void close() throws IOException {
    nodes.values().forEach(ModelNode::close);
    if (ownsPrimary) {
      primary.close();
    }
  }
}
