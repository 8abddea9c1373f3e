package io.swarmdns.raft.log;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Delegates to the node's current log. If that log becomes unusable, a new log can be substituted
/// without affecting callers or listeners. Thread-safe.
public final class ReplaceableLog implements ForwardingLog {
  private final List<LogListener> listeners = new CopyOnWriteArrayList<>();
  private volatile ReplicatedLog log;

  public ReplaceableLog(ReplicatedLog first) {
    log = first;
  }

  @Override
  public ReplicatedLog log() {
    return log;
  }

  /// Switches to a new log and subscribes all listeners to it. The caller must close the old log
  /// first, so that the listeners are notified of any loss of leadership.
  public synchronized void replace(ReplicatedLog next) {
    log = next;
    listeners.forEach(next::subscribe);
  }

  @Override
  public synchronized void subscribe(LogListener listener) {
    listeners.add(listener);
    log.subscribe(listener);
  }
}
