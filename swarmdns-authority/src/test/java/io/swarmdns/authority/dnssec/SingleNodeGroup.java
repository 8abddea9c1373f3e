package io.swarmdns.authority.dnssec;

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
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/// Creates placement group 0 of a single-node cluster from the same classes as the daemon. All
/// operations complete synchronously and use the given clock.
final class SingleNodeGroup {
  private static final String NODE = "n1";

  private SingleNodeGroup() {}

  /// Runs tasks sequentially on the thread that submits the first one.
  private static final class SerialExecutor implements Executor {
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    @Override
    public void execute(Runnable task) {
      tasks.addLast(task);
      if (tasks.size() == 1) {
        while (!tasks.isEmpty()) {
          tasks.getFirst().run();
          tasks.removeFirst();
        }
      }
    }
  }

  static GroupContext create(NameHash hasher, InstantSource clock, long number) {
    var store = new ZoneStore(hasher, new ZoneChecks(hasher));
    var own = new ProposedVersions(store);
    var state = new GroupState(store, own);
    var log = new SingleNodeLog(state);
    var parser =
        new ChangesetParser(
            new ZoneTextLoader(hasher, clock), state::deletedSerial, store::serialAfter);
    var editor =
        new Editor(
            state, own, log, new SerialExecutor(), clock, () -> number, () -> FeatureLevel.CURRENT);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, List::of);
    var uploader = new Uploader(editor, parser, state, hasher, Runnable::run, memory);
    var board = new ProgressTracker();
    // There are no other nodes to notify or wait for, so scheduled tasks are discarded.
    var never = new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
    never.shutdown();
    var progress = new ProgressExchange(NODE, log, state, board, _ -> Optional.empty(), never);
    var peer =
        new PeerService(editor, uploader, log, progress, state::settings, Optional::empty, never);
    var leader =
        new LeaderClient(NODE, log, peer, uploader, _ -> Optional.empty(), never, Runnable::run);
    return new GroupContext(
        0,
        store,
        state,
        log,
        leader,
        new LiveWaits("", board, Map::of),
        board,
        new EditPreview(parser, state, store, log),
        () -> false,
        Optional::empty,
        () -> false);
  }
}
