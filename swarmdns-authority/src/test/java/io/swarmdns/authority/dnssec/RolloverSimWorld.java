package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.proto.SignedZone;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The shared state of the rollover simulation: the cluster, the resolver caches, the random number
/// generator and the queue of events in virtual time.
final class RolloverSimWorld {
  static final long SECOND = 1_000;
  static final long MINUTE = 60 * SECOND;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final long YEAR = 365 * DAY;

  private static final int[] LAGS = {60, 600, 3_600, 21_600};
  private static final int[] PARENT_TTLS = {300, 3_600, 86_400, 172_800};

  /// The maximum lag of the zone's name servers.
  final int lagSeconds;

  /// Whether the cluster queries the parent zone for DS records. Otherwise the operator confirms
  /// them.
  final boolean parentIsPolled;

  final RolloverSimCluster cluster;
  final ResolverCaches caches;

  /// The RDATA of the DS records in the parent zone.
  List<byte[]> delegation = List.of();

  int parentTtlSeconds;

  /// The zone's signing state when it was last observed.
  SignedZone setting = SignedZone.getDefaultInstance();

  /// The time of the next run of the signing job.
  long nextPollMillis;

  /// The cluster has no leader until this time.
  long leaderlessUntilMillis;

  /// Whether the final phase has begun, without operator actions and leader changes.
  boolean isQuiet;

  private final Random random;
  private final Consumer<String> trace;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long planned;

  /// An action that runs at a scheduled virtual time.
  @FunctionalInterface
  interface Action {
    void run() throws InterruptedException;
  }

  private record Event(long atMillis, long order, Action action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atMillis, other.atMillis);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  RolloverSimWorld(long seed, Consumer<String> trace) {
    random = new Random(seed);
    this.trace = trace;
    lagSeconds = pick(LAGS);
    parentIsPolled = random.nextBoolean();
    changeParentTtl();
    cluster = new RolloverSimCluster(random, new ParentSockets());
    caches =
        new ResolverCaches(
            RolloverSimCluster.ZONE.origin(),
            SECOND * lagSeconds,
            parentIsPolled ? 0 : SECOND * lagSeconds);
    nextPollMillis = now();
  }

  /// Connects to a parent server that has the current DS records and TTL.
  private final class ParentSockets implements ClientSockets {
    private FakeParentServer server() {
      return new FakeParentServer(() -> delegation, parentTtlSeconds);
    }

    @Override
    public DatagramSocket openUdp(ServerAddress to) throws IOException {
      return server().openUdp(to);
    }

    @Override
    public Socket connect(ServerAddress to, Duration max) {
      return server().connect(to, max);
    }
  }

  /// Chooses the TTL for the next [#setDelegation]. A cluster that does not query the parent zone
  /// relies on a TTL of at most one day.
  void changeParentTtl() {
    parentTtlSeconds = Math.min(pick(PARENT_TTLS), parentIsPolled ? Integer.MAX_VALUE : 86_400);
  }

  void setDelegation(List<byte[]> records) {
    delegation = records;
    var set = records.stream().map(ByteString::copyFrom).collect(Collectors.toSet());
    caches.onParentChanged(set, SECOND * parentTtlSeconds, now());
  }

  /// Cuts a node off from the cluster for a random time, during which it continues to answer.
  void partition() {
    if (!isQuiet && !caches.isPartitioned()) {
      log("a node is partitioned");
      cluster.setPartitioned(true);
      caches.onPartitionBegan();
      after(between(0, Math.min(5 * DAY, 60 * SECOND * lagSeconds)), this::endPartition);
    }
  }

  /// A node can catch up only while there is a leader.
  private void endPartition() {
    if (!hasLeader()) {
      after(leaderlessUntilMillis - now(), this::endPartition);
      return;
    }
    log("the partitioned node catches up");
    cluster.setPartitioned(false);
    caches.onPartitionEnded(now());
  }

  long now() {
    return cluster.nowMillis();
  }

  boolean hasLeader() {
    return now() >= leaderlessUntilMillis;
  }

  /// Makes the signing job due immediately, as a change of the settings does.
  void pollNow() {
    nextPollMillis = now();
  }

  /// Returns true with a probability of 1 in `times`.
  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  int pick(int... values) {
    return values[random.nextInt(values.length)];
  }

  long between(long least, long most) {
    return least + (long) (random.nextDouble() * (most - least));
  }

  void log(String what) {
    trace.accept("%9.4f %s".formatted(now() % (20 * YEAR) / (double) DAY, what));
  }

  void after(long millis, Action action) {
    events.add(new Event(now() + millis, planned++, action));
  }

  /// Returns the time of the next event, or [Long#MAX_VALUE] if no event is scheduled.
  long nextMillis() {
    var next = events.peek();
    return next == null ? Long.MAX_VALUE : next.atMillis();
  }

  /// Runs the next event.
  void step() throws InterruptedException {
    events.remove().action().run();
  }
}
