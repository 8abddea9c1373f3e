package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.cluster.replica.GroupRecovery;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.ratis.LogLostException;
import io.swarmdns.raft.ratis.RatisRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Makes a surviving node the only voter of its cluster after a majority of the voters has been
/// permanently lost. The node must be stopped.
public final class ClusterRecovery {
  private ClusterRecovery() {}

  /// The result of a recovery.
  ///
  /// @param node the name of the surviving node
  /// @param forgotten the names of the former voters and non-voting members that were removed from
  ///   the log
  /// @param lostVoters the former voters that do not rejoin automatically
  /// @param lastIndex the last index of the survivor's log
  /// @param copy a copy of the original log, if the log was damaged and had to be truncated
  public record Outcome(
      String node,
      TreeSet<String> forgotten,
      List<String> lostVoters,
      long lastIndex,
      Optional<Path> copy) {}

  /// Makes this node the only voter, and raises the serials of group 0 ([RecoverySerials]).
  ///
  /// @param cutDamage whether to truncate a damaged log; otherwise the recovery fails on damage
  /// @throws IOException if the recovery fails; the log is then either unchanged, or a copy of the
  ///   original is stored next to the log
  public static Outcome recover(ClusterFiles files, ClusterOptions options, boolean cutDamage)
      throws IOException {
    return makeOnlyVoter(files, options, damage(cutDamage), () -> serialEntries(files));
  }

  /// Stores the address of a standalone node in its log. No changes are lost, so no serials change.
  public static void updateAddress(ClusterFiles files, ClusterOptions options) throws IOException {
    makeOnlyVoter(files, options, RatisRecovery.Damage.REFUSED, List::of);
  }

  private static List<byte[]> serialEntries(ClusterFiles files) throws IOException {
    var cluster = files.identity().load().subject().cluster();
    try (var offline = new OfflineGroupState()) {
      RatisRecovery.replay(files.log(), LogLocation.id(cluster, 0, 0), offline.state());
      new RecoveryRecorder(files, files.identity().load())
          .begin(offline.state().settings(), Long.MAX_VALUE);
      var serials = new RecoverySerials(offline.state().settings(), Instant.now());
      // The marker comes last, so that a repeated run still sees the time of the last change.
      return Stream.concat(serials.entries(offline.state()).stream(), Stream.of(serials.marker()))
          .toList();
    }
  }

  private static Outcome makeOnlyVoter(
      ClusterFiles files,
      ClusterOptions options,
      RatisRecovery.Damage damage,
      RatisRecovery.EntrySource entries)
      throws IOException {
    var subject = files.identity().load().subject();
    var group = LogLocation.id(subject.cluster(), 0, 0);
    // Repair the log first, because the remaining log determines the survivor's peer ID.
    var copy =
        Files.exists(files.incarnation())
            ? RatisRecovery.repair(files.log(), group, damage)
            : Optional.<Path>empty();
    int incarnation = new IncarnationFile(files.incarnation(), files.log(), group).read();
    if (incarnation == 0) {
      throw new IOException(
          "nothing to recover: this node has never been a member of the replicated log");
    }
    var survivor =
        new LogMember(
            PeerIds.of(subject.name(), incarnation),
            options.host(),
            options.logPort(0),
            Vote.VOTER);
    var outcome = RatisRecovery.makeOnlyVoter(files.log(), group, survivor, damage, entries);
    var forgotten = new TreeSet<String>();
    outcome.forgotten().forEach(member -> forgotten.add(PeerIds.node(member.peerId())));
    var lostVoters = new RecoveryRecorder(files, files.identity().load()).complete();
    return new Outcome(
        subject.name(), forgotten, lostVoters, outcome.lastIndex(), copy.or(outcome::copy));
  }

  private static RatisRecovery.Damage damage(boolean cut) {
    return cut ? RatisRecovery.Damage.CUT : RatisRecovery.Damage.REFUSED;
  }

  /// The result of the recovery for a placement group other than group 0.
  public sealed interface GroupOutcome {
    /// The group will be recovered at the node's next start, unless the group still has a quorum.
    ///
    /// @param copy a copy of the original log, if the log was damaged and had to be truncated
    record Prepared(Optional<Path> copy) implements GroupOutcome {}

    /// The node's copy of the group cannot be used.
    ///
    /// @param isWorthCutting whether truncating the damaged log may make it usable
    record Unusable(String reason, boolean isWorthCutting) implements GroupOutcome {}

    /// The node does not hold the group.
    record NotLocal(List<String> holders) implements GroupOutcome {}
  }

  /// Prepares the recovery of the placement groups other than group 0. Call this after [#recover].
  public static SortedMap<Integer, GroupOutcome> recoverGroups(
      ClusterFiles files, boolean cutDamage) throws IOException {
    var cluster = files.identity().load().subject().cluster();
    var outcomes = new TreeMap<Integer, GroupOutcome>();
    try (var offline = new OfflineGroupState()) {
      RatisRecovery.replay(files.log(), LogLocation.id(cluster, 0, 0), offline.state());
      offline
          .state()
          .settings()
          .groups()
          .forEach((group, placed) ->
              outcomes.put(group, new GroupOutcome.NotLocal(placed.getNodesList())));
    }
    for (var local : GroupRecovery.copies(files)) {
      try {
        var copy = RatisRecovery.repair(local.log(), local.logId(cluster), damage(cutDamage));
        GroupRecovery.request(local);
        outcomes.put(local.group(), new GroupOutcome.Prepared(copy));
      } catch (LogLostException e) {
        boolean isWorthCutting =
            !cutDamage && RatisRecovery.hasRemains(local.log(), local.logId(cluster));
        outcomes.put(
            local.group(),
            new GroupOutcome.Unusable(String.valueOf(e.getMessage()), isWorthCutting));
      }
    }
    return outcomes;
  }
}
