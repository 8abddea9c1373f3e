package io.swarmdns.transport.core;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts open connections of all event loops, in total and by client prefix. Thread-safe.
public final class ConnectionLimits {
  private final StreamOptions options;
  private final AtomicInteger open = new AtomicInteger();
  private final ConcurrentHashMap<ClientPrefix, Integer> byClient = new ConcurrentHashMap<>();

  public ConnectionLimits(StreamOptions options) {
    this.options = options;
  }

  /// Counts a new connection unless its client has too many.
  public boolean admit(ClientPrefix client) {
    int now = byClient.merge(client.truncate(options), 1, Integer::sum);
    open.incrementAndGet();
    if (now > options.maxConnectionsPerClient()) {
      release(client);
      return false;
    }
    return true;
  }

  /// Forgets an admitted connection.
  public void release(ClientPrefix client) {
    open.decrementAndGet();
    byClient.computeIfPresent(
        client.truncate(options), (key, count) -> count == 1 ? null : count - 1);
  }

  /// Whether there are more connections than there may be in total.
  public boolean isOverLimit() {
    return open.get() > options.maxConnections();
  }
}
