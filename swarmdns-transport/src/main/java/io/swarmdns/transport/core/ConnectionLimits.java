package io.swarmdns.transport.core;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the open connections of all event loops, in total and per client prefix. Thread-safe.
public final class ConnectionLimits {
  private final StreamOptions options;
  private final AtomicInteger open = new AtomicInteger();
  private final ConcurrentHashMap<ClientPrefix, Integer> byClient = new ConcurrentHashMap<>();

  public ConnectionLimits(StreamOptions options) {
    this.options = options;
  }

  /// Counts a new connection. Returns false, without counting it, if the client has reached its
  /// connection limit.
  public boolean admit(ClientPrefix client) {
    boolean admitted = addToClient(client);
    if (admitted) {
      addToTotal(1);
    }
    return admitted;
  }

  /// Removes a previously admitted connection from the counts.
  public void release(ClientPrefix client) {
    addToTotal(-1);
    removeFromClient(client);
  }

  /// Adjusts only the total number of connections by `more`, which may be negative.
  public void addToTotal(int more) {
    open.addAndGet(more);
  }

  /// Like [#admit], but does not change the total.
  public boolean addToClient(ClientPrefix client) {
    if (byClient.merge(client.truncate(options), 1, Integer::sum)
        > options.maxConnectionsPerClient()) {
      removeFromClient(client);
      return false;
    }
    return true;
  }

  /// Reverses a successful [#addToClient].
  public void removeFromClient(ClientPrefix client) {
    byClient.computeIfPresent(
        client.truncate(options), (key, count) -> count == 1 ? null : count - 1);
  }

  /// Returns whether the total number of connections exceeds the limit.
  public boolean isOverLimit() {
    return open.get() > options.maxConnections();
  }
}
