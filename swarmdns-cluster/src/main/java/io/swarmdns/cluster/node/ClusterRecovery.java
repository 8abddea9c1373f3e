package io.swarmdns.cluster.node;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogMember.Vote;
import io.swarmdns.gossip.log.ratis.LogLostException;
import io.swarmdns.gossip.log.ratis.RatisRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Makes the node whose files these are the only voter of its swarm, when most voters are gone for
/// good. The node must not run.
public final class ClusterRecovery {
  private ClusterRecovery() {}

  /// What was done.
  ///
  /// @param node the survivor
  /// @param forgotten the nodes that voted or listened before, by name
  /// @param lastIndex where the survivor's log ends
  /// @param copy of the log as it was, if it was damaged and therefore cut
  public record Outcome(
      String node, TreeSet<String> forgotten, long lastIndex, Optional<Path> copy) {}

  /// @param cutDamage whether a damaged log is cut; else it is refused
  /// @throws IOException when it cannot be done: nothing has changed then, or a copy of the log
  ///   lies beside it
  public static Outcome recover(ClusterFiles files, ClusterOptions options, boolean cutDamage)
      throws IOException {
    var subject = files.identity().load().subject();
    var group = LogLocation.id(subject.cluster(), 0, 0);
    // First, because the log that is left decides which peer ID the survivor has.
    var copy =
        Files.exists(files.incarnation())
            ? RatisRecovery.repair(files.log(), group, damage(cutDamage))
            : Optional.<Path>empty();
    int incarnation = new IncarnationFile(files.incarnation(), files.log(), group).read();
    if (incarnation == 0) {
      throw new IOException(
          "this node has never had a part in the log: there is nothing to recover");
    }
    var survivor =
        new LogMember(
            PeerIds.of(subject.name(), incarnation),
            options.host(),
            options.logPort(0),
            Vote.VOTER);
    var outcome = RatisRecovery.makeOnlyVoter(files.log(), group, survivor, damage(cutDamage));
    var forgotten = new TreeSet<String>();
    outcome.forgotten().forEach(member -> forgotten.add(PeerIds.node(member.peerId())));
    return new Outcome(subject.name(), forgotten, outcome.lastIndex(), copy.or(outcome::copy));
  }

  private static RatisRecovery.Damage damage(boolean cut) {
    return cut ? RatisRecovery.Damage.CUT : RatisRecovery.Damage.REFUSED;
  }

  /// What becomes of a placement group other than 0.
  public sealed interface GroupOutcome {
    /// The node recovers the group when it starts, unless the group still has a quorum.
    ///
    /// @param copy of the log as it was, if it was damaged and therefore cut
    record Prepared(Optional<Path> copy) implements GroupOutcome {}

    /// The node's copy cannot be used.
    record Unusable(String reason) implements GroupOutcome {}

    /// The node does not hold the group.
    record NotLocal(List<String> holders) implements GroupOutcome {}
  }

  /// Prepares the recovery of the other placement groups. Comes after [#recover].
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
        outcomes.put(local.group(), new GroupOutcome.Unusable(String.valueOf(e.getMessage())));
      }
    }
    return outcomes;
  }
}
