package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.WriteDelay;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the delays of a log's writes, and withdraws a leader with a slow disk. Thread-safe.
final class WriteMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(WriteMonitor.class);
  private static final Duration DELAY_MAX = Duration.ofSeconds(5);
  private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

  /// The number of election timeouts for which a node takes no part in elections after it has
  /// stepped down.
  private static final int WITHDRAWN_TIMEOUTS = 4;

  private final SlowDiskDetector detector = new SlowDiskDetector(System::nanoTime);
  private final LogWriteTracker writes;
  private final FollowerQuorum quorum;
  private final Proposals proposals;
  private final RatisSubmitter submitter;
  private final RatisLogOptions options;

  WriteMonitor(
      LogWriteTracker writes,
      FollowerQuorum quorum,
      Proposals proposals,
      RatisSubmitter submitter,
      RatisLogOptions options) {
    this.writes = writes;
    this.quorum = quorum;
    this.proposals = proposals;
    this.submitter = submitter;
    this.options = options;
  }

  /// Steps down if the leader's disk is slow. Unlike a leadership transfer, stepping down needs no
  /// write.
  void checkLeader(RaftServer.Division leader) {
    var log = leader.getRaftLog();
    if (detector.sample(
        leader.getInfo().getCurrentTerm(),
        log.getNextIndex() - 1,
        log.getFlushIndex(),
        index -> quorum.hasSynced(leader, index))) {
      var _ = submitter.stepDown(options.timing().requestTimeout());
      LOG.warn(
          "stepping down as leader: the disk of {} hangs, or is much slower than the disks of the other voters",
          options.directory());
    }
  }

  /// Returns whether this node must neither request votes nor respond to such requests. Its log is
  /// the longest, so the node would win the next election, or prevent the election of a witness.
  boolean isWithdrawn() {
    return detector.hasSteppedDownWithin(
        options.timing().electionMax().multipliedBy(WITHDRAWN_TIMEOUTS));
  }

  Set<WriteDelay> delays(RaftLog log) {
    var delays = EnumSet.noneOf(WriteDelay.class);
    if (writes.syncDelay(log).compareTo(DELAY_MAX) > 0
        || detector.hasSteppedDownWithin(WARNING_PERIOD)) {
      delays.add(WriteDelay.SLOW_DISK);
    }
    if (proposals.commitDelay().compareTo(DELAY_MAX) > 0) {
      delays.add(WriteDelay.NO_COMMITS);
    }
    return delays;
  }
}
