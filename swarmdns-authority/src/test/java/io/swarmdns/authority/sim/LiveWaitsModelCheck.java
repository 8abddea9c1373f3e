package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.NodeLive;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Applies random events from a seed to a [ProgressTracker] and its [LiveWaits], and compares both
/// with a simple model after each event.
final class LiveWaitsModelCheck {
  private static final int EVENTS = 120;
  private static final int WAITS_MAX = 6;
  private static final String SELF = "a";
  private static final List<String> NODES = List.of(SELF, "b", "c", "d");
  private static final List<String> SKIP_REASONS = List.of("", "", "dead", "draining");
  private static final String TOO_LATE = "too late";

  /// The number of local digests that the tracker keeps.
  private static final int DIGESTS_MAX = 4_096;

  private final Random random;
  private final boolean isLong;
  private final ProgressTracker tracker = new ProgressTracker();
  private final Map<String, String> enrolled = new TreeMap<>();
  private final LiveWaits waits = new LiveWaits("", tracker, () -> enrolled);
  private final Map<String, AppliedReport> reports = new TreeMap<>();
  private final TreeMap<Long, ByteString> digests = new TreeMap<>();
  private final Set<String> diverged = new TreeSet<>();
  private final List<Wait> waiting = new ArrayList<>();
  private long ownIndex = -1;
  private int notifications;

  /// A pending wait for a log index.
  ///
  /// @param reported the nodes that have been reported as live, in order
  private record Wait(long index, List<String> reported, CompletableFuture<LiveOutcome> outcome) {}

  /// @param isLong whether to apply more entries than the tracker keeps digests for
  LiveWaitsModelCheck(long seed, boolean isLong) {
    random = new Random(seed);
    this.isLong = isLong;
    tracker.subscribe(() -> notifications++);
  }

  void run() {
    NODES.forEach(node -> enrolled.put(node, ""));
    for (int i = 0; i < EVENTS; i++) {
      int before = notifications;
      boolean isNews = randomEvent();
      if (isNews != notifications > before) {
        throw new InvariantViolation(
            "the tracker notified its listeners without a change, or failed to notify them of one");
      }
      compare();
    }
    List.copyOf(waiting).forEach(this::expire);
    compare();
    if (isLong) {
      manyDigests();
    }
  }

  private boolean randomEvent() {
    String other = NODES.get(1 + random.nextInt(NODES.size() - 1));
    return switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> recordLocal();
      case 4, 5, 6 -> recordPeer(report(other, ownIndex + random.nextInt(-3, 2)));
      case 7 -> {
        tracker.forget(other);
        reports.remove(other);
        diverged.remove(other);
        yield true;
      }
      case 8 -> {
        if (random.nextInt(4) == 0) {
          tracker.reset();
          digests.clear();
          diverged.clear();
        }
        yield false;
      }
      case 9 -> {
        enrolled.put(other, SKIP_REASONS.get(random.nextInt(SKIP_REASONS.size())));
        if (random.nextInt(6) == 0) {
          enrolled.remove(other);
        }
        waits.check();
        yield false;
      }
      case 10 -> {
        if (waiting.isEmpty()) {
          yield false;
        }
        expire(waiting.get(random.nextInt(waiting.size())));
        yield false;
      }
      default -> {
        if (waiting.size() < WAITS_MAX) {
          await(ownIndex + random.nextInt(-2, 3));
        }
        yield false;
      }
    };
  }

  private boolean recordLocal() {
    ownIndex++;
    var report = report(SELF, ownIndex);
    tracker.recordLocal(report);
    reports.put(SELF, report);
    digests.put(ownIndex, report.getDigest());
    if (digests.size() > DIGESTS_MAX) {
      digests.pollFirstEntry();
    }
    return true;
  }

  private AppliedReport report(String node, long index) {
    long at = Math.max(0, index);
    // Most reports have the same digest for an index. A few diverge, and a few have no digest.
    String digest = random.nextInt(8) == 0 ? node + at : "of" + at;
    return AppliedReport.newBuilder()
        .setNode(node)
        .setTerm(random.nextInt(3))
        .setIndex(at)
        .setDigest(
            node.equals(SELF)
                ? ByteString.copyFromUtf8("of" + at)
                : random.nextInt(8) == 0 ? ByteString.EMPTY : ByteString.copyFromUtf8(digest))
        .build();
  }

  private boolean recordPeer(AppliedReport report) {
    tracker.recordPeer(report);
    String node = report.getNode();
    var known = reports.get(node);
    if (known != null && known.getIndex() > report.getIndex()) {
      return false;
    }
    reports.put(node, report);
    var ours = digests.get(report.getIndex());
    if (ours != null && !report.getDigest().isEmpty()) {
      diverged.remove(node);
      if (!ours.equals(report.getDigest())) {
        diverged.add(node);
      }
    }
    return true;
  }

  private void await(long index) {
    var heard = new ArrayList<String>();
    waiting.add(
        new Wait(
            index,
            heard,
            waits.await(
                index,
                LiveWaits.Awaited.ALL_LIVE,
                live -> {
                  if (!live.getLive() || !live.getReason().isEmpty()) {
                    throw new InvariantViolation(
                        "the progress callback reported a node that is not live: " + live);
                  }
                  heard.add(live.getNode());
                })));
  }

  private void expire(Wait wait) {
    waits.expire(wait.outcome(), TOO_LATE);
    require(wait.outcome().isDone(), "an expired wait is not complete");
    if (wait.outcome().isDone() && waiting.remove(wait)) {
      requireOutcome(wait, TOO_LATE);
    }
  }

  private long index(String node) {
    var report = reports.get(node);
    return report == null ? -1 : report.getIndex();
  }

  private void compare() {
    for (String node : NODES) {
      require(tracker.index(node) == index(node), "wrong index for " + node);
      require(
          tracker.hasDiverged(node) == diverged.contains(node),
          "wrong divergence state for " + node);
    }
    require(
        tracker.all().equals(List.copyOf(reports.values())),
        "the tracker's reports differ from the model");
    for (var wait : List.copyOf(waiting)) {
      var heard = new HashSet<>(wait.reported());
      require(heard.size() == wait.reported().size(), "a node was reported twice");
      for (String node : enrolled.keySet()) {
        require(
            index(node) < wait.index() || heard.contains(node), node + " was not reported as live");
      }
      boolean all =
          enrolled.entrySet().stream()
              .allMatch(node -> !node.getValue().isEmpty() || index(node.getKey()) >= wait.index());
      require(
          all == wait.outcome().isDone(),
          "the wait for index " + wait.index() + " completed too early or too late");
      if (all) {
        waiting.remove(wait);
        requireOutcome(wait, "");
      }
    }
    require(waits.count() == waiting.size(), "wrong number of pending waits");
  }

  private void requireOutcome(Wait wait, String reason) {
    var expected = new ArrayList<NodeLive>();
    enrolled.forEach((node, skipReason) -> {
      boolean live = index(node) >= wait.index();
      String why = skipReason.isEmpty() ? reason : skipReason;
      expected.add(
          NodeLive.newBuilder().setNode(node).setLive(live).setReason(live ? "" : why).build());
    });
    require(wait.outcome().join().getNodesList().equals(expected), "wrong outcome of a wait");
  }

  /// Records enough local digests to evict the oldest, then checks peer reports around the eviction
  /// boundary.
  private void manyDigests() {
    for (int i = 0; i < DIGESTS_MAX + 10; i++) {
      recordLocal();
    }
    String node = NODES.getLast();
    for (long index = digests.firstKey() - 2; index < digests.firstKey() + 3; index++) {
      tracker.forget(node);
      reports.remove(node);
      diverged.remove(node);
      recordPeer(
          report(node, index).toBuilder().setDigest(ByteString.copyFromUtf8("other")).build());
      compare();
    }
  }

  private void require(boolean holds, String what) {
    if (!holds) {
      throw new InvariantViolation(
          what
              + ": reports "
              + reports
              + ", enrolled nodes "
              + enrolled
              + ", pending waits "
              + waiting);
    }
  }
}
