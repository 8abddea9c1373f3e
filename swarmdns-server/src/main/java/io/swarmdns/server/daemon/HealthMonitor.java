package io.swarmdns.server.daemon;

import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrin.UnconfirmedZone;
import io.swarmdns.cluster.backup.BackupScheduler;
import io.swarmdns.cluster.backup.keys.IssuerKeyReconciler;
import io.swarmdns.cluster.node.ClusterHealth;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.status.HealthSnapshot;
import io.swarmdns.server.geo.GeoDatabase;
import io.swarmdns.server.warning.CpuStarvation;
import io.swarmdns.server.warning.NodeWarnings;
import io.swarmdns.server.warning.PlaceholderMonitor;
import io.swarmdns.server.warning.RecoveryWarnings;
import io.swarmdns.server.warning.SignatureMonitor;
import io.swarmdns.server.warning.TrafficWarnings;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.pki.CertificateValidity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Checks the node's health every five seconds, for the [ProblemReporter]. Thread-safe.
final class HealthMonitor implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final int HEAP_SAMPLES = 24;

  private static final Duration MEMORY_WARNING_HOLD = Duration.ofMinutes(1);

  private final NodeContext context;
  private final NodeMode mode;
  private final SharedTimer timer;
  private final SignatureMonitor signatures;
  private final PlaceholderMonitor placeholders;
  private final GeoDatabase geo;
  private final Consumer<List<Problem>> listener;
  private final CpuStarvation starvation = new CpuStarvation(System::nanoTime);

  // The following fields are used only by check(), which never runs concurrently.
  private final TrafficWarnings traffic;
  private final long[] heapBytes = new long[HEAP_SAMPLES];
  private int nextHeapSample;
  private Optional<Problem> memoryWarning = Optional.empty();
  private long memoryWarningNanos;

  HealthMonitor(
      NodeContext context,
      NodeMode mode,
      SignatureMonitor signatures,
      PlaceholderMonitor placeholders,
      GeoDatabase geo,
      Consumer<List<Problem>> listener) {
    this.listener = listener;
    this.geo = geo;
    this.placeholders = placeholders;
    this.signatures = signatures;
    this.context = context;
    this.mode = mode;
    timer = context.timer().child();
    traffic = context.queries().warnings();
  }

  void start() {
    timer.repeat("CPU check", CpuStarvation.INTERVAL, CpuStarvation.INTERVAL, starvation::sample);
    timer.repeat(
        "thread check", CarrierWatchdog.INTERVAL, CarrierWatchdog.INTERVAL, CarrierWatchdog::check);
    timer.repeatOn(
        "health check", Thread::startVirtualThread, CHECK_INTERVAL, CHECK_INTERVAL, this::check);
  }

  private void check() {
    listener.accept(warnings(Instant.now()));
    view()
        .ifPresent(cluster -> {
          var peers = cluster.context().peers();
          peers.publishGeoDatabase(geo.description());
          peers.publishWebUrl(context.options().webUrl().orElse(""));
        });
  }

  /// Returns the current warnings, the most urgent first.
  private List<Problem> warnings(Instant now) {
    var all = new ArrayList<Problem>();
    var tasks = mode.tasks();
    mode.cluster().map(ClusterNode::secondCluster).ifPresent(all::addAll);
    mode.cluster()
        .flatMap(ClusterNode::exportFailure)
        .map(RecoveryWarnings::ofExportFailure)
        .ifPresent(all::add);
    for (var group : view().stream().flatMap(ClusterHealth::localGroups).toList()) {
      NodeWarnings.ofLog(group.number(), group.log().status().health()).ifPresent(all::add);
      all.addAll(ClusterHealth.delays(group));
    }
    mode.cluster().ifPresent(node -> all.addAll(node.routes().warnings()));
    mode.cluster().flatMap(ClusterNode::hsmWarning).ifPresent(all::add);

    view()
        .map(cluster -> new IssuerKeyReconciler(cluster.context()).warnings())
        .ifPresent(all::addAll);
    context.clock().warning().ifPresent(all::add);
    starvation.warning().ifPresent(all::add);
    mode.cluster()
        .flatMap(ClusterNode::recentDuplicate)
        .map(RecoveryWarnings::ofDuplicate)
        .ifPresent(all::add);
    mode.cluster()
        .map(ClusterNode::lostChanges)
        .flatMap(RecoveryWarnings::ofLostChanges)
        .ifPresent(all::add);
    NodeWarnings.ofPrimaries(unconfirmedZones(), now).ifPresent(all::add);
    var settings = view().map(cluster -> cluster.context().state().settings());
    signatures.check(settings.orElse(Settings.EMPTY), now).ifPresent(all::add);
    view()
        .flatMap(cluster -> signatures.checkReleased(cluster::wasTransferred))
        .ifPresent(all::add);
    all.addAll(context.pools().drains().warnings());
    all.addAll(context.pools().report().warnings());
    tasks
        .flatMap(each -> NodeWarnings.ofAliases(each.servers().aliasFailures()))
        .ifPresent(all::add);
    geo.warning().ifPresent(all::add);
    tasks.flatMap(running -> running.servers().steeringWarning()).ifPresent(all::add);
    tasks.ifPresent(running -> all.addAll(running.servers().timedChangeWarnings()));
    all.addAll(traffic.check());
    all.addAll(NodeWarnings.ofCertificates(certificateExpiries(tls -> tls.isOverdue(now)), now));
    heapWarning().ifPresent(all::add);
    memoryWarning().ifPresent(all::add);
    mode.cluster()
        .flatMap(ClusterNode::summary)
        .flatMap(cluster ->
            NodeWarnings.ofDisk(
                context.files().dataDirectory(),
                cluster.diskFreeBytes().orElse(Long.MAX_VALUE),
                context.diskReserveBytes()))
        .ifPresent(all::add);
    context.loadStatus().warning().ifPresent(all::add);
    tasks
        .flatMap(each -> each.servers().secondarySummary())
        .flatMap(NodeWarnings::ofSecondaries)
        .ifPresent(all::add);
    tasks
        .flatMap(ClusterTasks::backups)
        .map(BackupScheduler::journals)
        .flatMap(NodeWarnings::ofJournal)
        .ifPresent(all::add);
    tasks.flatMap(ClusterTasks::backupSummary).flatMap(NodeWarnings::ofBackups).ifPresent(all::add);
    placeholders.check().ifPresent(all::add);
    RecoveryWarnings.ofFencedLogs(context.files().fencedGroups()).ifPresent(all::add);
    context
        .file()
        .flatMap(file -> new BootstrapFiles(context.configuration(), file).rootKeyWarning())
        .ifPresent(all::add);
    return all;
  }

  private Optional<Problem> heapWarning() {
    var jvm = Runtime.getRuntime();
    heapBytes[nextHeapSample] = jvm.totalMemory() - jvm.freeMemory();
    nextHeapSample = (nextHeapSample + 1) % HEAP_SAMPLES;
    return NodeWarnings.ofHeap(LongStream.of(heapBytes).min().orElseThrow(), jvm.maxMemory());
  }

  /// Keeps a warning for some time, because the usage fluctuates around the threshold.
  private Optional<Problem> memoryWarning() {
    var current = MemoryMonitor.INSTANCE.report().flatMap(NodeWarnings::ofMemory);
    if (current.isPresent()
        || System.nanoTime() - memoryWarningNanos > MEMORY_WARNING_HOLD.toNanos()) {
      memoryWarning = current;
      memoryWarningNanos = System.nanoTime();
    }
    return memoryWarning;
  }

  /// Returns the current values for the health metrics.
  HealthSnapshot snapshot() {
    var now = Instant.now();
    var certificates = new TreeMap<String, Duration>();
    certificateExpiries(_ -> true)
        .forEach((use, end) -> certificates.put(use, Duration.between(now, end)));
    var unconfirmed = unconfirmedZones();
    var expiries = new TreeMap<String, Duration>();
    view()
        .flatMap(ClusterHealth::expiryWithoutLeader)
        .ifPresent(left -> expiries.put("leader", left));
    unconfirmed.stream()
        .flatMap(zone -> zone.expiry().stream())
        .min(Comparator.naturalOrder())
        .ifPresent(end -> expiries.put("primary", Duration.between(now, end)));
    return new HealthSnapshot(
        certificates,
        tlsCertificates().filter(tls -> tls.isOverdue(now)).distinct().count(),
        expiries,
        unconfirmed.size(),
        NodeWarnings.diskWarningBytes(context.diskReserveBytes()),
        MemoryMonitor.INSTANCE.report().map(NodeWarnings::memorySpareRatio),
        view().map(ClusterHealth::stalledEditors).orElse(0),
        view().flatMap(ClusterHealth::snapshot));
  }

  private Optional<ClusterHealth> view() {
    return mode.tasks().flatMap(ClusterTasks::view);
  }

  private List<UnconfirmedZone> unconfirmedZones() {
    return mode.tasks()
        .flatMap(tasks -> tasks.servers().refreshScheduler())
        .map(RefreshScheduler::unconfirmed)
        .orElse(List.of());
  }

  private Map<String, Instant> certificateExpiries(Predicate<CertificateValidity> selectsTls) {
    var ends = new TreeMap<>(view().map(ClusterHealth::certificateExpiries).orElse(Map.of()));
    tlsCertificates()
        .filter(selectsTls)
        .map(CertificateValidity::end)
        .min(Comparator.naturalOrder())
        .ifPresent(end -> ends.put("tls", end));
    return ends;
  }

  private Stream<CertificateValidity> tlsCertificates() {
    var ofWeb =
        mode.tasks().flatMap(ClusterTasks::web).map(WebServices::certificates).orElse(List.of());
    return Stream.concat(context.queries().certificates().stream(), ofWeb.stream());
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
