package io.swarmdns.raft.ratis;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.swarmdns.raft.log.LogCluster;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.raft.log.OutcomeUnknownException;
import io.swarmdns.raft.log.RecordingMachine;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.ratis.RatisLogOptions.Timing;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.LoggerFactory;

/// A cluster of Ratis nodes that run in this process on the loopback interface, each with its own
/// directory.
final class RatisCluster implements LogCluster, AutoCloseable {
  private static final long LOG_WORKER_POLL_MILLIS = 50;

  static {
    // Ratis logs verbosely when nodes start and stop, which happens constantly in these tests.
    ((Logger) LoggerFactory.getLogger("org.apache.ratis"))
        .setLevel(Level.valueOf(System.getProperty("swarmdns.test.ratis.log", "OFF")));
    shortenLogWorkerPoll();
  }

  /// Uses twice the election timeouts of a local network, because all nodes pause together when
  /// this JVM collects garbage or waits for a processor.
  static final Timing TIMING =
      new Timing(
          Timing.NEAR.heartbeatInterval().multipliedBy(2),
          Timing.NEAR.electionMin().multipliedBy(2),
          Timing.NEAR.electionMax().multipliedBy(2),
          Timing.NEAR.stepDownWait(),
          Timing.NEAR.requestTimeout(),
          Timing.NEAR.memberChangeTimeout(),
          Timing.NEAR.startTimeout());

  final TestCertificates certificates;
  private final Path root;
  private final UUID group = UUID.randomUUID();
  private final UnaryOperator<RatisLogOptions> adjust;
  private final Map<String, Node> nodes = new TreeMap<>();

  /// A running or stopped node.
  static final class Node {
    final RatisLogOptions options;
    RecordingMachine machine = new RecordingMachine();
    RatisLog log;
    boolean running = true;

    Node(RatisLogOptions options, RatisLog log, RecordingMachine machine) {
      this.options = options;
      this.log = log;
      this.machine = machine;
    }
  }

  RatisCluster(Path root, UnaryOperator<RatisLogOptions> adjust) throws Exception {
    this.root = root;
    this.adjust = adjust;
    this.certificates = new TestCertificates();
  }

  /// Closing a log waits until the idle Ratis log worker returns from polling its queue. Ratis has
  /// no setting for that timeout of one second, and these tests close hundreds of logs.
  private static void shortenLogWorkerPoll() {
    try {
      var worker =
          Class.forName("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker");
      var timeout = accessible(worker, "ONE_SECOND").get(null);
      accessible(TimeDuration.class, "duration").setLong(timeout, LOG_WORKER_POLL_MILLIS);
      accessible(TimeDuration.class, "unit").set(timeout, TimeUnit.MILLISECONDS);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the log worker of this Ratis version has different fields", e);
    }
  }

  RatisLogOptions options(String peerId) throws Exception {
    return options(peerId, FreePort.choose());
  }

  private RatisLogOptions options(String peerId, int port) throws Exception {
    return adjust.apply(
        RatisLogOptions.of(
                root.resolve(peerId),
                peerId,
                "127.0.0.1",
                port,
                group,
                certificates.node(peerId),
                certificates.trust(),
                certificates)
            .with(TIMING));
  }

  @Override
  public List<String> start(int voters) throws Exception {
    var ids = new ArrayList<String>();
    for (int i = 0; i < voters; i++) {
      String id = "n" + i;
      ids.add(id);
      if (i == 0) {
        create(id);
        await("n0 is the leader", () -> log("n0").status().role() == LogRole.LEADER);
      } else {
        var listener = join(id);
        change(new MemberChange.Add(listener));
        change(new MemberChange.Promote(id, Vote.VOTER));
      }
    }
    return ids;
  }

  void create(String id) throws Exception {
    var options = options(id);
    var machine = new RecordingMachine();
    RatisLog.create(options);
    nodes.put(id, new Node(options, RatisLog.restart(options, machine), machine));
  }

  /// Commits a membership change through the current leader.
  void change(MemberChange change) throws Exception {
    atLeader(log -> log.changeMembers(change), leader -> log(leader).members());
  }

  /// Appends an entry through the current leader.
  void propose(String entry) throws Exception {
    atLeader(
        log -> log.propose(entry.getBytes(StandardCharsets.UTF_8)),
        leader -> Collections.frequency(machine(leader).texts(), entry));
  }

  /// Executes a request exactly once, retrying as a real client does. On a busy machine, leadership
  /// can change at any moment.
  ///
  /// @param effect returns the state that the request changes on a node. After an unknown outcome,
  ///   this state on the next leader shows whether the request was committed
  private void atLeader(
      Function<ReplicatedLog, CompletableFuture<?>> call, Function<String, Object> effect)
      throws Exception {
    Poll.until(
        "a leader accepts the request",
        () -> {
          String leader = leader();
          Object before = effect.apply(leader);
          try {
            call.apply(log(leader)).get(90, TimeUnit.SECONDS);
            return true;
          } catch (ExecutionException e) {
            return switch (e.getCause()) {
              case NotLeaderException _, LogUnavailableException _ -> false;
              case OutcomeUnknownException _ -> !effect.apply(leader()).equals(before);
              case null, default -> throw e;
            };
          }
        });
  }

  @Override
  public LogMember join(String id) throws Exception {
    return join(options(id));
  }

  /// Starts a new peer on the port of the peer `lost`, as a node does after losing its log.
  LogMember joinInPlaceOf(String lost, String id) throws Exception {
    return join(options(id, node(lost).options.port()));
  }

  private LogMember join(RatisLogOptions options) throws IOException {
    var machine = new RecordingMachine();
    String id = options.peerId();
    nodes.put(id, new Node(options, RatisLog.join(options, machine), machine));
    return new LogMember(id, options.host(), options.port(), Vote.LISTENER);
  }

  Node node(String id) {
    return Objects.requireNonNull(nodes.get(id), id);
  }

  @Override
  public ReplicatedLog log(String id) {
    return node(id).log;
  }

  @Override
  public RecordingMachine machine(String id) {
    return node(id).machine;
  }

  RatisEngine engine(String id) throws ReflectiveOperationException {
    return (RatisEngine) field(field(node(id).log, "session"), "engine");
  }

  RaftServer.Division division(String id) throws ReflectiveOperationException, IOException {
    return engine(id).division().orElseThrow();
  }

  /// Blocks a node's log writer before each sync, until the result is completed.
  CompletableFuture<Void> hangSyncs(String id) throws Exception {
    var resumed = new CompletableFuture<Void>();
    var real = division(id).getStateMachine().data();
    setField(
        field(division(id).getRaftLog(), "fileLogWorker"),
        "stateMachine",
        new BaseStateMachine() {
          @Override
          public CompletableFuture<Void> flush(long index) {
            var result = real.flush(index);
            resumed.join();
            return result;
          }
        });
    return resumed;
  }

  /// Commits an entry, and waits until the log has stopped growing and is committed on all nodes.
  void proposeAndAwaitIdle(String entry) throws Exception {
    propose(entry);
    await(
        "the log is idle",
        () -> {
          var leader = division(leader());
          long proposed = machine(leader()).entries().getLast().index();
          var last = leader.getRaftLog().get(leader.getRaftLog().getNextIndex() - 1);
          return last.getMetadataEntry().getCommitIndex() >= proposed
              && Arrays.stream(leader.getInfo().getFollowerMatchIndices())
                  .allMatch(match -> match == last.getIndex())
              && nodes.values().stream()
                  .allMatch(node -> node.log.status().appliedIndex() == last.getIndex());
        });
  }

  /// Replaces the value of a private field.
  static void setField(Object owner, String name, Object value)
      throws ReflectiveOperationException {
    accessible(owner.getClass(), name).set(owner, value);
  }

  /// Reads a private field.
  static Object field(Object owner, String name) throws ReflectiveOperationException {
    return Objects.requireNonNull(accessible(owner.getClass(), name).get(owner));
  }

  private static Field accessible(Class<?> type, String name) throws NoSuchFieldException {
    var field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  LogDirectory directory(String id) {
    return new LogDirectory(node(id).options.directory(), group);
  }

  @Override
  public void stop(String id) {
    node(id).log.close();
    node(id).running = false;
  }

  /// Simulates a crash by copying the files, stopping the node and restoring the copy, which
  /// discards all writes of the graceful shutdown.
  @Override
  public void kill(String id) throws Exception {
    var directory = node(id).options.directory();
    var copy = root.resolve(id + "-killed");
    copy(directory, copy);
    stop(id);
    delete(directory);
    Files.move(copy, directory);
  }

  @Override
  public void restart(String id) throws Exception {
    var node = node(id);
    node.machine = new RecordingMachine();
    node.log = RatisLog.restart(node.options, node.machine);
    node.running = true;
  }

  /// Restarts a stopped node on a different port, and returns that port.
  int restartOnNewPort(String id) throws Exception {
    var options = options(id);
    var machine = new RecordingMachine();
    nodes.put(id, new Node(options, RatisLog.restart(options, machine), machine));
    return options.port();
  }

  @Override
  public void await(String what, Condition condition) throws Exception {
    Poll.until(() -> what + states(), Poll.TIMEOUT, condition::holds);
  }

  private String states() {
    var states = new StringBuilder();
    nodes.forEach((id, node) -> states.append("\n").append(id).append(node.log.status()));
    return states.toString();
  }

  /// Waits until the node's hard state records that all committed entries are synced. A node
  /// updates its hard state a few times per second.
  void awaitHardStateSynced(String id) throws Exception {
    await(
        "the hard state of " + id + " covers all committed entries",
        () ->
            HardState.read(directory(id)).map(known -> known.synced().getIndex()).orElse(-1L)
                >= log(id).status().committedIndex());
  }

  /// Waits until exactly one running node is the leader, and returns its peer ID.
  String leader() throws Exception {
    var found = new ArrayList<String>();
    await(
        "exactly one node is the leader",
        () -> {
          found.clear();
          nodes.forEach((id, node) -> {
            if (node.running && node.log.status().role() == LogRole.LEADER) {
              found.add(id);
            }
          });
          return found.size() == 1;
        });
    return found.getFirst();
  }

  @Override
  public void close() {
    // Close the logs concurrently, because Ratis waits for each log's threads.
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.values().forEach(node -> threads.execute(node.log::close));
    }
  }

  /// Copies the files of a running node. The copy is repeated if the node has renamed a file
  /// meanwhile, as it does with its open segment after an election: no crash loses that file.
  static void copy(Path from, Path to) throws IOException {
    while (!tryCopy(from, to)) {
      if (Files.exists(to)) {
        delete(to);
      }
    }
  }

  private static boolean tryCopy(Path from, Path to) throws IOException {
    if (!Files.isDirectory(from)) {
      throw new NoSuchFileException(from.toString());
    }
    try {
      var paths = list(from);
      for (var path : paths) {
        var target = to.resolve(from.relativize(path).toString());
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else {
          Files.copy(path, target);
        }
      }
      return paths.equals(list(from));
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  private static List<Path> list(Path root) throws IOException {
    try (var paths = Files.walk(root)) {
      return paths.sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  static void delete(Path root) throws IOException {
    try (var paths = Files.walk(root)) {
      for (var path : paths.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
