package io.swarmdns.server.daemon;

import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.backup.BackupScheduler;
import io.swarmdns.cluster.status.HealthSnapshot;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ClusterHealth;
import io.swarmdns.server.warning.RecoveryTroubles;
import io.swarmdns.server.warning.TrafficTroubles;
import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.server.warning.TroubleBook;
import io.swarmdns.server.warning.Troubles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at all parts of the node every few seconds, and tells its log and the other nodes what is
/// wrong. Thread-safe.
final class HealthWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthWatch.class);
  private static final long LOOK_SECONDS = 5;
  private static final int HEAP_LOOKS = 24;

  private final NodeParts parts;
  private final NodeMode mode;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("health").daemon().factory());

  // These belong to the timer.
  private final TroubleBook book = new TroubleBook();
  private final TrafficTroubles traffic;
  private final long[] heapBytes = new long[HEAP_LOOKS];
  private int nextHeapLook;

  HealthWatch(NodeParts parts, NodeMode mode) {
    this.parts = parts;
    this.mode = mode;
    traffic = parts.queries().troubles();
  }

  void start() {
    var _ = timer.scheduleWithFixedDelay(this::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
  }

  private void look() {
    try {
      var now = Instant.now();
      var troubles = book.update(troubles(now), now);
      view().ifPresent(swarm -> swarm.context().peers().publishWarnings(troubles));
    } catch (RuntimeException e) {
      LOG.error("the node cannot look at itself", e); // and again at the next look
    }
  }

  /// The most urgent first.
  private List<NodeWarning> troubles(Instant now) {
    var all = new ArrayList<NodeWarning>();
    var tasks = mode.tasks();
    view()
        .flatMap(swarm -> Troubles.ofLog(swarm.context().log().status().health()))
        .ifPresent(all::add);
    view().map(ClusterHealth::stalledEditors).ifPresent(all::addAll);
    mode.swarm()
        .flatMap(ClusterNode::recentDuplicate)
        .map(RecoveryTroubles::ofDuplicate)
        .ifPresent(all::add);
    mode.swarm()
        .map(ClusterNode::lostChanges)
        .flatMap(RecoveryTroubles::ofLostChanges)
        .ifPresent(all::add);
    Troubles.ofPrimaries(unconfirmed(), now).ifPresent(all::add);
    all.addAll(traffic.look());
    all.addAll(Troubles.ofCertificates(certificateEnds(), now));
    heap().ifPresent(all::add);
    mode.swarm()
        .flatMap(ClusterNode::summary)
        .flatMap(swarm ->
            Troubles.ofDisk(
                parts.files().dataDirectory(),
                swarm.diskFreeBytes().orElse(Long.MAX_VALUE),
                parts.diskReserveBytes()))
        .ifPresent(all::add);
    parts.loaded().trouble().ifPresent(all::add);
    tasks
        .flatMap(each -> each.servers().secondarySummary())
        .flatMap(Troubles::ofSecondaries)
        .ifPresent(all::add);
    tasks
        .flatMap(SwarmTasks::backups)
        .map(BackupScheduler::journals)
        .flatMap(Troubles::ofJournal)
        .ifPresent(all::add);
    tasks.flatMap(SwarmTasks::backupSummary).flatMap(Troubles::ofBackups).ifPresent(all::add);
    return all;
  }

  private Optional<NodeWarning> heap() {
    var jvm = Runtime.getRuntime();
    heapBytes[nextHeapLook] = jvm.totalMemory() - jvm.freeMemory();
    nextHeapLook = (nextHeapLook + 1) % HEAP_LOOKS;
    return Troubles.ofHeap(LongStream.of(heapBytes).min().orElseThrow(), jvm.maxMemory());
  }

  /// For metrics.
  HealthSnapshot outlook() {
    var now = Instant.now();
    var certificates = new TreeMap<String, Duration>();
    certificateEnds().forEach((use, end) -> certificates.put(use, Duration.between(now, end)));
    var unconfirmed = unconfirmed();
    var expiries = new TreeMap<String, Duration>();
    view().flatMap(ClusterHealth::expiryWithoutLeader).ifPresent(left -> expiries.put("leader", left));
    unconfirmed.stream()
        .flatMap(zone -> zone.expiry().stream())
        .min(Comparator.naturalOrder())
        .ifPresent(end -> expiries.put("primary", Duration.between(now, end)));
    return new HealthSnapshot(
        certificates,
        expiries,
        unconfirmed.size(),
        Troubles.diskWarningBytes(parts.diskReserveBytes()),
        view().map(swarm -> swarm.stalledEditors().size()).orElse(0),
        view().flatMap(ClusterHealth::snapshot));
  }

  private Optional<ClusterHealth> view() {
    return mode.tasks().flatMap(SwarmTasks::view);
  }

  private List<UnconfirmedZone> unconfirmed() {
    return mode.tasks()
        .flatMap(tasks -> tasks.servers().primaryWatch())
        .map(RefreshScheduler::unconfirmed)
        .orElse(List.of());
  }

  private Map<String, Instant> certificateEnds() {
    var ends = new TreeMap<>(view().map(ClusterHealth::certificateExpiries).orElse(Map.of()));
    parts.queries().certificateEnd().ifPresent(end -> ends.put("tls", end));
    mode.tasks()
        .flatMap(SwarmTasks::web)
        .flatMap(WebServices::certificateEnd)
        .ifPresent(end -> ends.merge("tls", end, BinaryOperator.minBy(Comparator.naturalOrder())));
    return ends;
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
