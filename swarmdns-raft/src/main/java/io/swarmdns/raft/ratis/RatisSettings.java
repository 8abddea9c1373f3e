package io.swarmdns.raft.ratis;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// Configures Ratis. Contains every setting that is important or differs from its default, with the
/// reason.
final class RatisSettings {
  /// The maximum size of an entry. An edit of a large zone is split into entries of this size.
  static final int ENTRY_BYTES_MAX = 1 << 20;

  /// A generous allowance for the bytes that Ratis and protobuf add to each entry.
  private static final int ENTRY_OVERHEAD_BYTES = 64 << 10;

  /// The maximum total size of the entries in one AppendEntries request. Also limits the size of an
  /// entry read from a segment.
  static final int APPEND_BYTES_MAX = 2 * (ENTRY_BYTES_MAX + ENTRY_OVERHEAD_BYTES);

  /// The size of a snapshot chunk. Chunks are small so that a member with a small heap can receive
  /// a large snapshot: eight chunks are in flight at once, each in several copies, and G1 allocates
  /// whole regions for arrays of 512 KiB or more.
  static final int SNAPSHOT_CHUNK_BYTES = 256 << 10;

  /// The segment size. Each group keeps its open segment and two closed segments on the heap.
  private static final int SEGMENT_BYTES = 4 << 20;

  /// The size of the segment cache. Two segments must fit, even if they are the 16 MiB segments
  /// that earlier releases wrote.
  private static final int CACHE_BYTES = 32 << 20;

  /// The number of applied entries after which Ratis polls the state machine for a completed
  /// snapshot.
  private static final int SNAPSHOT_POLL_ENTRIES = 16;

  private final RatisLogOptions options;

  RatisSettings(RatisLogOptions options) {
    this.options = options;
  }

  /// Returns the settings of a Ratis server that uses the given storage directory.
  RaftProperties server(Path storage) {
    var properties = new RaftProperties();
    RaftConfigKeys.Rpc.setType(properties, new RaftTransport.Type());
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, time(options.timing().requestTimeout()));
    elections(properties);
    log(properties, storage);
    appenders(properties);
    snapshots(properties);
    threads(properties);
    return properties;
  }

  private void elections(RaftProperties properties) {
    var timing = options.timing();
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(timing.electionMin()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, time(timing.electionMax()));
    // Pre-vote: a partitioned node must not depose the leader on its return (Ongaro 2014, §9.6).
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    // A leader that lost its majority waits this long before an election. The default of 10 s turns
    // a brief interruption into an outage of 20 s.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, time(timing.stepDownWait()));
  }

  private void log(RaftProperties properties, Path storage) {
    RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(
        properties, new File(storage.toFile().getParentFile(), "removed"));
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
    // Preallocation avoids syncing file system metadata with each append.
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(4 << 20));
    // Each group has one direct buffer (8 MB by default), which must fit one request's entries.
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties, SizeInBytes.valueOf(APPEND_BYTES_MAX + ENTRY_OVERHEAD_BYTES));
    RaftServerConfigKeys.Log.setForceSyncNum(properties, 128);
    // Either of these options would acknowledge entries before they are synced.
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // Persist the commit index. Otherwise a node that restarts without its peers cannot apply the
    // committed entries. ElectionGuard.isLogComplete also relies on these metadata entries.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, true);
    // If this option is enabled, each append is chained to the previous one, so one failure fails
    // all later appends. The node would stay in contact with the leader, but would accept no
    // entries until it is restarted.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // Fail on corruption. The alternative policy silently drops the rest of the log.
    RaftServerConfigKeys.Log.setCorruptionPolicy(properties, CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setQueueByteLimit(
        properties, SizeInBytes.valueOf(Math.max(options.bounds().bytes(), APPEND_BYTES_MAX)));
    RaftServerConfigKeys.Log.setQueueElementLimit(properties, 4096);
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(CACHE_BYTES));
    // RatisLog limits the proposals in flight. These Ratis limits are only a backstop.
    RaftServerConfigKeys.Write.setElementLimit(properties, 2 * options.bounds().entries());
    RaftServerConfigKeys.Write.setByteLimit(
        properties, SizeInBytes.valueOf(2L * options.bounds().bytes()));
  }

  private void appenders(RaftProperties properties) {
    // Call IDs are never retried, so caching replies for the default 60 s would waste memory.
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(APPEND_BYTES_MAX));
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
        properties, SizeInBytes.valueOf(SNAPSHOT_CHUNK_BYTES));
  }

  private static void snapshots(RaftProperties properties) {
    // The Ratis trigger only polls for completed snapshots. SnapshotScheduler decides when to take
    // them.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, SNAPSHOT_POLL_ENTRIES);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    // Purge even the entries that a member still lacks, so that a member that is down cannot block
    // log compaction. That member later receives a snapshot instead.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
  }

  private static void threads(RaftProperties properties) {
    // Cached pools shrink when idle, whereas fixed pools keep their threads forever.
    RaftServerConfigKeys.ThreadPool.setProxyCached(properties, true);
    RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
    RaftServerConfigKeys.ThreadPool.setClientCached(properties, true);
    RaftServerConfigKeys.DataStream.setAsyncRequestThreadPoolCached(properties, true);
    RaftServerConfigKeys.DataStream.setAsyncRequestThreadPoolSize(properties, 1);
    RaftServerConfigKeys.DataStream.setAsyncWriteThreadPoolSize(properties, 1);
  }

  private static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
