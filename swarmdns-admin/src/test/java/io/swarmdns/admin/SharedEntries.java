package io.swarmdns.admin;

import com.google.protobuf.ByteString;
import io.swarmdns.raft.log.CommittedEntries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The entries, the snapshot and the leader of a log, which outlast each node's [TestLog].
public final class SharedEntries {
  /// The entries by index. Those that an initial snapshot covers are empty.
  public final List<CommittedEntries.Entry> entries = new CopyOnWriteArrayList<>();

  final List<TestLog> copies = new CopyOnWriteArrayList<>();
  public volatile Optional<Snapshot> snapshot = Optional.empty();
  volatile long term = 1;
  private volatile String leader;

  public record Snapshot(long term, long index, ByteString bytes) {}

  public SharedEntries(String leader) {
    this.leader = leader;
  }

  public String leader() {
    return leader;
  }

  public void elect(String node) {
    leader = node;
    synchronized (this) {
      term++;
    }
    copies.forEach(TestLog::announceLeader);
  }

  /// An edit is acknowledged before all listeners of its entry have run.
  public void awaitListeners() {
    copies.forEach(TestLog::applyEntries);
  }
}
