package io.swarmdns.cluster.storage;

import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryState;
import java.io.IOException;

/// Stores the recoveries that led to this node's log, and the node's fence. They are kept outside
/// the log, because they decide with which nodes the log may communicate. Thread-safe.
public final class RecoveryFile {
  private final IdentityDirectory directory;
  private volatile RecoveryState state;
  private RecoveryState stored;

  public RecoveryFile(ClusterFiles files) throws IOException {
    directory = files.identity();
    stored = directory.readRecoveries();
    state = stored;
  }

  public RecoveryState state() {
    return state;
  }

  /// Returns the last recovery, or a record with an empty ID if there was none.
  public RecoveryRecord last() {
    var all = state.getRecoveriesList();
    return all.isEmpty() ? RecoveryRecord.getDefaultInstance() : all.getLast();
  }

  public void requireComplete() throws IOException {
    if (state.getIncomplete()) {
      throw new IOException(
          "cannot start, because swarmdnsd recover was interrupted: run it again");
    }
  }

  /// Returns whether a recovery has taken this log out of use.
  public boolean suspends(LogLocation log, String peerId) {
    var now = state;
    return now.hasFence()
        || (log.group() == 0
            ? now.getObsoletePeerId().equals(peerId)
            : log.founding() < now.getFoundingsOrDefault(log.group(), 0));
  }

  /// Sets the fence, which takes effect even if it cannot be stored.
  public synchronized void fence(RecoveryState.Fence.Builder fence) throws IOException {
    state = state.toBuilder().setFence(fence).build();
    write(state.toBuilder());
  }

  public synchronized void write(RecoveryState.Builder content) throws IOException {
    var next = content.build();
    if (!next.equals(stored)) {
      directory.writeRecoveries(next);
    }
    stored = next;
    state = next;
  }
}
