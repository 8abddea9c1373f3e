package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.List;

/// A log that records its subscribed listeners.
record ListenerCapturingLog(ReplicatedLog log, List<LogListener> listeners)
    implements ForwardingLog {

  @Override
  public void subscribe(LogListener listener) {
    listeners.add(listener);
    log.subscribe(listener);
  }
}
