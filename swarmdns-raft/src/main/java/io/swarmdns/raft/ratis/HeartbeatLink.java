package io.swarmdns.raft.ratis;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoop;
import io.swarmdns.proto.HeartbeatsGrpc;
import io.swarmdns.proto.IdleLogs;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// The stream of [SharedHeartbeats] to one node. After any failure or delay, the logs send their
/// own heartbeats again. Confined to one event loop.
final class HeartbeatLink {
  /// The pause before a new connection.
  private static final Duration RETRY = Duration.ofSeconds(20);

  private final ManagedChannel channel;
  private final EventLoop loop;
  private final RatisLogOptions.Timing timing;
  private final Runnable discard;
  private final RaftStream<IdleLogs, IdleLogs> stream;
  private final List<HeartbeatLease> leases = new ArrayList<>();

  /// The leases in each request that awaits its response, oldest first. A round trip can be longer
  /// than the heartbeat interval.
  private final Queue<List<HeartbeatLease>> sent = new ArrayDeque<>();

  private boolean isLate;
  private boolean isClosed;

  /// @param discard runs when a failed link may be replaced
  HeartbeatLink(
      ManagedChannel channel, EventLoop loop, RatisLogOptions.Timing timing, Runnable discard) {
    this.channel = channel;
    this.loop = loop;
    this.timing = timing;
    this.discard = discard;
    stream =
        new RaftStream<>(
            channel, HeartbeatsGrpc.getExchangeMethod(), this::onResponse, _ -> close());
  }

  void add(HeartbeatLease lease) {
    if (isClosed) {
      lease.end();
      return;
    }
    leases.add(lease);
    if (leases.size() == 1) {
      scheduleHeartbeat();
    }
  }

  private void scheduleHeartbeat() {
    long now = System.nanoTime();
    var _ =
        loop.schedule(this::onTimer, timing.nextHeartbeatNanos(now) - now, TimeUnit.NANOSECONDS);
  }

  private void onTimer() {
    long now = System.nanoTime();
    for (var each = leases.iterator(); each.hasNext(); ) {
      var lease = each.next();
      if (!lease.isValid(now)) {
        lease.end();
        each.remove();
      }
    }
    if (leases.isEmpty()) {
      return;
    }
    scheduleHeartbeat();
    var oldestAge = timing.heartbeatInterval().multipliedBy(sent.size());
    if (oldestAge.compareTo(timing.electionMin().dividedBy(2)) < 0) {
      send();
    } else if (stream.silentNanos(now) > timing.requestTimeout().toNanos()) {
      close();
    } else {
      isLate = true;
      leases.forEach(HeartbeatLease::suspend);
    }
  }

  private void send() {
    isLate = false;
    sent.add(List.copyOf(leases));
    var request = IdleLogs.newBuilder();
    leases.forEach(lease -> request.addLogs(lease.log()));
    try {
      stream.send(request.build());
    } catch (StatusRuntimeException _) {
      close(); // The log whose port this link uses has been suspended.
    }
  }

  private void onResponse(IdleLogs rejected) {
    for (var lease : sent.remove()) {
      if (rejected.getLogsList().contains(lease.log())) {
        lease.end();
      } else if (!isLate) {
        lease.acknowledge();
      }
    }
  }

  void close() {
    if (!isClosed) {
      isClosed = true;
      leases.forEach(HeartbeatLease::end);
      stream.cancel();
      channel.shutdownNow();
      var _ = loop.schedule(discard, RETRY.toMillis(), TimeUnit.MILLISECONDS);
    }
  }
}
