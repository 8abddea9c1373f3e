package io.swarmdns.admin;

import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerService;
import io.swarmdns.authority.leader.ProgressExchange;
import io.swarmdns.authority.leader.Uploader;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/// One node's replica of a placement group.
public final class TestGroup implements AutoCloseable {
  public final ZoneStore store;
  public final GroupState state;
  public final TestLog log;
  final LeaderClient leader;
  final PeerService peer;
  final ProgressTracker board = new ProgressTracker();
  final Map<String, String> liveNodes = new ConcurrentHashMap<>();
  final GroupContext context;

  private final ProgressExchange progress;
  private final AtomicLong skippedNanos = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService serial = Executors.newSingleThreadExecutor();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

  /// @param cluster supplies the cluster's settings; ignored in group 0
  /// @param peers returns the stub for this group at another node
  TestGroup(
      int number,
      String node,
      ZoneStore store,
      SharedEntries entries,
      Supplier<Settings> cluster,
      Function<String, Optional<PeerGrpc.PeerStub>> peers,
      InstantSource clock)
      throws IOException {
    this.store = store;
    var hasher = store.hasher();
    liveNodes.put(node, "");
    var own = new ProposedVersions(store);
    state = new GroupState(store, own);
    state.setClusterSettings(number == 0 ? state::settings : cluster);
    log = new TestLog(node, state, entries);
    log.open();
    var parser =
        new ChangesetParser(
            new ZoneTextLoader(hasher, clock), state::precedingSerial, store::serialAfter);
    var random = new SecureRandom();
    var editor =
        new Editor(state, own, log, serial, clock, random::nextLong, () -> FeatureLevel.CURRENT);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, List::of);
    var uploader = new Uploader(editor, parser, state, hasher, workers, memory);
    progress = new ProgressExchange(node, log, state, board, _ -> Optional.empty());
    peer =
        new PeerService(
            editor, uploader, log, progress, state::clusterSettings, Optional::empty, workers);
    leader =
        new LeaderClient(node, log, peer, uploader, peers, timer, Runnable::run, this::nanoTime);
    context =
        new GroupContext(
            number,
            store,
            state,
            log,
            leader,
            new LiveWaits("", board, () -> Map.copyOf(liveNodes)),
            board,
            new EditPreview(parser, state, store, log),
            () -> false,
            Optional::empty,
            () -> false);
  }

  /// Makes this replica believe that another node applies each entry at once, which is true as long
  /// as no log is paused.
  public void assumeCurrent(String node) {
    board.recordPeer(AppliedReport.newBuilder().setNode(node).setIndex(Integer.MAX_VALUE).build());
  }

  /// Without a leader, each reading skips a second, because no election will end the client's wait.
  /// Otherwise time passes slowly, so that an overloaded machine causes no timeout.
  private long nanoTime() {
    long skip = log.leader().isEmpty() ? TimeUnit.SECONDS.toNanos(1) : 0;
    return System.nanoTime() / 10 + skippedNanos.addAndGet(skip);
  }

  @Override
  public void close() {
    progress.close();
    log.close();
    timer.shutdownNow();
    serial.shutdown();
    workers.shutdown();
  }
}
