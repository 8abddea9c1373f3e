package io.swarmdns.transport.tcp;

import io.swarmdns.transport.core.ConnectionLimits;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.StreamOptions;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The connections of one event loop, ordered by their last activity with the longest-idle first.
///
/// The order makes timeouts cheap: one timer per event loop checks the first few entries. The order
/// also selects the connection to evict when the total limit is reached. The longest-idle
/// connection is evicted because it is the least likely to be needed, and because an attacker could
/// otherwise lock out all clients by holding idle connections. If a client exceeds its own limit,
/// its newest connection is closed instead, so that other clients are not affected. RFC 9210 §4.1
/// and §6.1 leave both choices to the server.
///
/// Activity means an answered query or a message of a [DeferredQuery]. A connection that waits for
/// a deferred query is not idle. Received bytes alone do not count, so a client is idle if it sends
/// a message byte by byte or sends only messages that get no response.
///
/// The table also limits the memory that clients can occupy ([#updateHeldBytes]). Otherwise ten
/// thousand connections, each sending all but the last byte of a large message, would exhaust the
/// memory. Confined to one event loop.
public final class ConnectionTable {
  private static final int SWEEPS_PER_TIMEOUT = 8;
  private static final long SWEEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
  private static final long DRAIN_SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final DnsEventLoop loop;
  private final ConnectionLimits limits;
  private final long timeoutNanos;
  private final long heldBytesMax;
  private @Nullable StreamConnection idlest;
  private @Nullable StreamConnection newest;
  private int size;
  private long heldBytes;
  private boolean sweeping;
  private boolean draining;

  /// @param eventLoops the number of event loops, which share the buffer memory limit equally
  public ConnectionTable(
      DnsEventLoop loop, ConnectionLimits limits, StreamOptions options, int eventLoops) {
    this.loop = loop;
    this.limits = limits;
    this.timeoutNanos = options.idleTimeout().toNanos();
    this.heldBytesMax = options.buffersBytes() / eventLoops;
  }

  /// Adds a new connection. If the total limit is exceeded, closes the longest-idle connection. A
  /// proxy's connection counts only towards the total until its header has named the client.
  ///
  /// @return false if the connection was not added and must be closed
  boolean admit(StreamConnection connection) {
    if (draining) {
      return false;
    }
    if (!connection.awaitsProxyHeader() && !admitClient(connection)) {
      return false;
    }
    limits.addToTotal(1);
    if (limits.isOverLimit() && !evict()) {
      release(connection);
      loop.counters().add(Counter.STREAM_REFUSED_TOTAL_LIMIT, 1);
      return false;
    }
    connection.lastActiveNanos = System.nanoTime();
    append(connection);
    startSweeping();
    return true;
  }

  /// Counts a connection towards the limits of its client.
  ///
  /// @return false if the client has reached a limit and the connection must be closed
  boolean admitClient(StreamConnection connection) {
    if (connection.usesTls() && !loop.admitHandshake(connection.client())) {
      return false;
    }
    connection.countedForClient = limits.addToClient(connection.client());
    if (!connection.countedForClient) {
      loop.counters().add(Counter.STREAM_REFUSED_CLIENT_LIMIT, 1);
    }
    return connection.countedForClient;
  }

  private void release(StreamConnection connection) {
    limits.addToTotal(-1);
    if (connection.countedForClient) {
      limits.removeFromClient(connection.client());
    }
  }

  private boolean evict() {
    StreamConnection victim = idlest;
    if (victim == null) {
      return false;
    }
    loop.counters().add(Counter.STREAM_EVICTED_IDLE, 1);
    close(victim);
    return true;
  }

  /// Records activity on a connection, which restarts its idle timeout.
  public void touch(StreamConnection connection) {
    connection.lastActiveNanos = System.nanoTime();
    if (connection != newest && connection.listed) {
      unlink(connection);
      append(connection);
    }
  }

  /// Records how many bytes a connection currently buffers, and evicts connections if the total
  /// exceeds the limit. The recorded sizes of other connections can be out of date and too high, so
  /// all sizes are measured again before any eviction.
  void updateHeldBytes(StreamConnection connection, long bytes) {
    if (connection.listed && bytes != connection.heldBytes) {
      setHeldBytes(connection, bytes);
      if (heldBytes > heldBytesMax) {
        evictLargeBuffers();
      }
    }
  }

  private void setHeldBytes(StreamConnection connection, long bytes) {
    heldBytes += bytes - connection.heldBytes;
    connection.heldBytes = bytes;
  }

  /// Closes connections that buffer more than an equal share of the limit, until the total is
  /// within the limit. Connections within their share are never evicted here, so a client cannot
  /// displace other clients by filling its own buffers.
  private void evictLargeBuffers() {
    for (StreamConnection at = idlest; at != null; at = at.newer) {
      setHeldBytes(at, at.bytesHeld());
    }
    long share = heldBytesMax / size;
    for (StreamConnection at = idlest; at != null && heldBytes > heldBytesMax; ) {
      StreamConnection next = at.newer;
      if (at.heldBytes > share) {
        loop.counters().add(Counter.STREAM_EVICTED_BUFFERS, 1);
        remove(at);
        at.abort();
      }
      at = next;
    }
  }

  /// Removes a closed connection from the table. Idempotent.
  void remove(StreamConnection connection) {
    if (connection.listed) {
      unlink(connection);
      setHeldBytes(connection, 0);
      release(connection);
      connection.abortDeferred();
    }
  }

  /// Starts draining: each connection is closed as soon as it has no pending work.
  public void drain() {
    draining = true;
    schedule(this::sweepDraining, DRAIN_SWEEP_NANOS);
  }

  public void closeAll() {
    while (idlest != null) {
      close(idlest);
    }
  }

  public boolean isEmpty() {
    return idlest == null;
  }

  private void startSweeping() {
    if (!sweeping) {
      sweeping = true;
      long delay = Math.min(timeoutNanos / SWEEPS_PER_TIMEOUT, SWEEP_NANOS_MAX);
      schedule(this::sweep, delay);
    }
  }

  private void sweep() {
    sweeping = false;
    long now = System.nanoTime();
    while (idlest != null && now - idlest.lastActiveNanos >= timeoutNanos) {
      StreamConnection idle = idlest;
      if (idle.waitsForAnswers()) {
        touch(idle);
      } else {
        closeIdle(idle);
      }
    }
    if (idlest != null) {
      startSweeping();
    }
  }

  private void closeIdle(StreamConnection idle) {
    Counter reason = idle.timeoutCounter();
    loop.counters().add(reason, 1);
    remove(idle);
    if (reason == Counter.STREAM_SLOW_READER) {
      idle.abort();
    } else {
      idle.close();
    }
  }

  private void sweepDraining() {
    for (StreamConnection at = idlest; at != null; ) {
      StreamConnection next = at.newer;
      if (at.isIdle()) {
        close(at);
      }
      at = next;
    }
    if (idlest != null) {
      schedule(this::sweepDraining, DRAIN_SWEEP_NANOS);
    }
  }

  private void schedule(Runnable task, long delayNanos) {
    var _ = loop.eventLoop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  private void close(StreamConnection connection) {
    remove(connection);
    connection.close();
  }

  private void append(StreamConnection connection) {
    connection.older = newest;
    connection.newer = null;
    if (newest == null) {
      idlest = connection;
    } else {
      newest.newer = connection;
    }
    newest = connection;
    connection.listed = true;
    size++;
  }

  private void unlink(StreamConnection connection) {
    StreamConnection older = connection.older;
    StreamConnection newer = connection.newer;
    if (older == null) {
      idlest = newer;
    } else {
      older.newer = newer;
    }
    if (newer == null) {
      newest = older;
    } else {
      newer.older = older;
    }
    connection.listed = false;
    size--;
  }
}
