package io.swarmdns.authority.sim;

import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerService;
import io.swarmdns.authority.leader.ProgressExchange;
import io.swarmdns.authority.leader.Uploader;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/// The zone transfer and NOTIFY services of a simulated node: the same classes as in the daemon, on
/// simulated sockets.
final class NodeTransfers {
  private static final int MICROS_A_MILLI = 1_000;

  private final SimThreads threads;
  private final SimTimer timer;
  private final RefreshScheduler primaries;
  private final XfrResponder responder;

  NodeTransfers(
      SimNode node,
      SimProcess process,
      ExternalServers outside,
      NameHash hasher,
      Editor editor,
      ReplicatedLog log,
      LiveWaits waits,
      ProgressTracker board) {
    threads = new SimThreads(process, outside.queue());
    timer = new SimTimer(process, outside.queue());
    var state = node.state();
    var store = node.store();
    var clock = node.machine().clock();
    var random = new SeededSecureRandom(process.random());
    var parser =
        new ChangesetParser(
            new ZoneTextLoader(hasher, clock), state::deletedSerial, store::serialAfter);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, List::of);
    var uploader = new Uploader(editor, parser, state, hasher, threads, memory);
    // The simulation exchanges progress reports itself, so this ProgressExchange is disabled.
    var silent = new SimTimer(process, outside.queue());
    var progress =
        new ProgressExchange(node.name(), log, state, board, _ -> Optional.empty(), silent);
    silent.end();
    var peer =
        new PeerService(editor, uploader, log, progress, state::settings, Optional::empty, timer);
    var leader =
        new LeaderClient(
            node.name(),
            log,
            peer,
            uploader,
            _ -> Optional.empty(),
            timer,
            timer,
            () -> MICROS_A_MILLI * process.nowMicros());
    var parts =
        new GroupContext(
            0,
            store,
            state,
            log,
            leader,
            waits,
            board,
            new EditPreview(parser, state, store, log),
            () -> false,
            Optional::empty,
            () -> false);
    var sockets = new SimSockets(process, threads, outside::at);
    var client = new DnsClient(TransferLimits.DEFAULT, sockets, clock, random);
    var scheduler = new JobScheduler(() -> process.nowMicros() / MICROS_A_MILLI, timer, threads);
    var events =
        new GroupEvents(
            state,
            number -> number == 0 ? Optional.of(parts) : Optional.empty(),
            () -> false,
            scheduler);
    new NotifyService(
            state,
            events,
            new NotifyService.Network(
                client,
                name -> {
                  throw new UnknownHostException(name);
                },
                _ -> false,
                ServerAddress.DNS_PORT),
            clock)
        .start();
    primaries =
        new RefreshScheduler(
            new JobContext(
                node.name(),
                parts,
                events,
                new SettingsWriter(leader, state, new AwaitAppliedLog(log, threads), random),
                new ZoneLocks(),
                random),
            _ -> Optional.empty(),
            client,
            new AlwaysTrustedClock(clock));
    primaries.start();
    responder = new XfrResponder(hasher, state::changesBetween, ZoneVersion::expireSeconds);
  }

  /// Returns the responder for AXFR and IXFR requests from secondary servers.
  XfrResponder responder() {
    return responder;
  }

  /// Delivers a NOTIFY message from a primary server.
  void onNotify(DomainName origin, ServerAddress by) {
    primaries.onNotify(ZoneId.of(origin), new Requester(by.ip(), Optional.empty()));
  }

  void end() {
    timer.end();
    threads.end();
  }

  void checkExited() {
    threads.checkExited();
  }
}
