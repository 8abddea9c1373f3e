package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SignedZone;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/// What everybody in a simulated year has to do with: the cluster, what resolvers have, chance, and
/// time, in which one thing happens after the other.
final class RolloverSimWorld {
  static final long SECOND = 1_000;
  static final long MINUTE = 60 * SECOND;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final long YEAR = 365 * DAY;

  private static final int[] LAGS = {60, 600, 3_600, 21_600};
  private static final int[] PARENT_TTLS = {300, 3_600, 86_400};

  /// How late servers of the zone may be.
  final int lagSeconds;

  /// Else somebody tells what it has.
  final boolean parentIsPolled;

  final RolloverSimCluster cluster;
  final ResolverCaches caches;

  /// DS records at the parent.
  List<byte[]> delegation = List.of();

  /// How the zone is signed, as it was seen last.
  SignedZone setting = SignedZone.getDefaultInstance();

  /// When the leader looks at the zone again.
  long nextPollMillis;

  /// Until then nobody leads.
  long leaderlessUntilMillis;

  /// Whether everybody leaves the zone alone.
  boolean isQuiet;

  private final Random random;
  private final Consumer<String> trace;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long planned;

  /// What somebody does.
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
    int parentTtl = pick(PARENT_TTLS);
    cluster = new RolloverSimCluster(random, new FakeParentServer(() -> delegation, parentTtl));
    caches =
        new ResolverCaches(
            RolloverSimCluster.ZONE,
            SECOND * lagSeconds,
            parentIsPolled ? 0 : SECOND * lagSeconds,
            SECOND * parentTtl);
    nextPollMillis = now();
  }

  long now() {
    return cluster.nowMillis();
  }

  boolean hasLeader() {
    return now() >= leaderlessUntilMillis;
  }

  /// Settings have changed.
  void pollNow() {
    nextPollMillis = now();
  }

  /// Whether it happens, one time in so many.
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

  /// When something happens next; [Long#MAX_VALUE]: nothing is planned.
  long nextMillis() {
    var next = events.peek();
    return next == null ? Long.MAX_VALUE : next.atMillis();
  }

  /// Lets it happen.
  void step() throws InterruptedException {
    events.remove().action().run();
  }
}
