package io.swarmdns.cluster.replica;

import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports this node's view of a placement group's quorum, and carries out a recovery that
/// `swarmdnsd recover` has requested. One thread calls [#tick].
final class QuorumMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(QuorumMonitor.class);

  /// How long a group must have no leader before this is reported. A normal election is faster.
  private static final Duration LEADERLESS_AFTER = Duration.ofSeconds(3);

  /// The delay before a requested recovery starts, because gossip needs this long to find the other
  /// surviving nodes.
  private static final Duration RECOVER_AFTER = Duration.ofSeconds(6);

  /// How long a requested recovery waits for holders that are not known to be lost. They must first
  /// learn of the cluster's recovery, and may have a quorum or newer changes.
  private static final Duration SURVIVOR_WAIT = Duration.ofSeconds(30);

  private final LogLocation location;
  private final GroupReplica group;
  private final LocalGroup.Context context;
  private final Path directory;
  private final AtomicBoolean recovering = new AtomicBoolean();
  private final long startNanos = System.nanoTime();
  private volatile long leaderNanos = startNanos;
  private volatile boolean requested;

  QuorumMonitor(LogLocation location, GroupReplica group, LocalGroup.Context context) {
    this.location = location;
    this.group = group;
    this.context = context;
    directory = context.files().group(location.group(), location.founding());
    requested = GroupRecovery.isRequested(directory);
  }

  void tick(Peers peers, SettingsWriter settingsWriter) {
    if (hasLeader(group.status())) {
      leaderNanos = System.nanoTime();
    }
    if (requested
        && System.nanoTime() - startNanos > RECOVER_AFTER.toNanos()
        && recovering.compareAndSet(false, true)) {
      context.shared().workers().execute(() -> recover(peers, settingsWriter));
    }
  }

  /// Returns whether the group has a working leader. A leader that has not yet committed the first
  /// entry of its term does not count.
  private static boolean hasLeader(LogStatus status) {
    return status.hasLeaderContact() && status.role() != LogRole.NEW_LEADER;
  }

  private void recover(Peers peers, SettingsWriter settingsWriter) {
    try {
      var quorum = GroupQuorum.of(context.settings().get(), location.group(), peers::holder);
      var lost = context.shared().recoveries().last().getLostVotersList();
      if (System.nanoTime() - startNanos < SURVIVOR_WAIT.toNanos()
          && quorum.holders().stream()
              .anyMatch(holder -> !holder.alive() && !lost.contains(holder.name()))) {
        return;
      }
      requested =
          quorum.placed().getFounding() == location.founding()
              && !GroupRecovery.execute(
                  directory, quorum, group.status(), context.shared().name(), settingsWriter);
    } catch (IOException e) {
      LOG.debug("cannot finish the recovery of placement group {}, retrying", location.group(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      recovering.set(false);
    }
  }

  QuorumReport report() {
    var status = group.status();
    var voters =
        status.members().stream()
            .filter(member -> member.vote().isVoting())
            .map(LogMember::peerId)
            .toList();
    var report =
        QuorumReport.newBuilder()
            .setVoters(voters.size())
            .setVotes(voters.contains(group.peerId()));
    if (!hasLeader(status) && System.nanoTime() - leaderNanos > LEADERLESS_AFTER.toNanos()) {
      var position = group.state().position();
      report
          .setLeaderless(true)
          .setLastIndex(Math.max(0, position.index()))
          .setLastTimeMillis(position.timeMillis());
    }
    if (status.health() instanceof LogHealth.Halted halted) {
      report.setHaltedIndex(halted.index());
    }
    return report.build();
  }
}
