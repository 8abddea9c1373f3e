package io.swarmdns.cluster.node;

import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.gossip.log.LogStatus;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sees when a node's zones are not the leader's at the same index. Whatever the cause, nodes that
/// answer differently are worse than one that loads all of it again.
///
/// Who gives up what it has is another peer of the log afterwards, and its vote is lost until the
/// leader has given that to its successor. So a node whose vote the others need keeps what it has
/// until they do not need it: else nobody could make an edit, or that change, ever again. Called by
/// one thread.
final class DivergenceMonitor {
  private static final String DIVERGED_MESSAGE =
      "this node's zones differ from the leader's at the same index";
  private static final String CONFLICT_MESSAGE =
      "this node has committed entries that the leader lacks, so another node's disk was rolled back";
  private static final Logger LOG = LoggerFactory.getLogger(DivergenceMonitor.class);

  /// How often in a row a difference must be seen to be believed.
  private static final int CONFIRMATION_TICKS = 8;

  private final String self;
  private final Supplier<LogStatus> log;
  private final ProgressTracker board;
  private final Predicate<String> alive;
  private final BooleanSupplier conflicts;
  private final Consumer<String> onDiverged;
  private int ticks;
  private boolean reported;

  /// @param self this node's name
  /// @param log how this node sees the log now
  /// @param alive whether a node is, by its name
  /// @param conflicts whether this node has committed entries that the leader lacks
  /// @param onDiverged is told once of each difference, with what it is
  DivergenceMonitor(
      String self,
      Supplier<LogStatus> log,
      ProgressTracker board,
      Predicate<String> alive,
      BooleanSupplier conflicts,
      Consumer<String> onDiverged) {
    this.conflicts = conflicts;
    this.self = self;
    this.log = log;
    this.board = board;
    this.alive = alive;
    this.onDiverged = onDiverged;
  }

  void tick() {
    var status = log.get();
    boolean differs =
        status
            .leader()
            .map(PeerIds::node)
            .filter(leader -> !leader.equals(self))
            .filter(board::hasDiverged)
            .isPresent();
    boolean conflict = conflicts.getAsBoolean();
    if (!differs && !conflict) {
      ticks = 0;
      reported = false;
      return;
    }
    ticks++;
    if (ticks < CONFIRMATION_TICKS || reported) {
      return;
    }
    var what = conflict ? CONFLICT_MESSAGE : DIVERGED_MESSAGE;
    if (hasQuorumWithoutSelf(status)) {
      reported = true;
      onDiverged.accept(what);
    } else if (ticks == CONFIRMATION_TICKS) {
      LOG.error("{}: it keeps them as long as the others need its vote", what);
    }
  }

  /// Whether the others are a majority of the voters without this node.
  private boolean hasQuorumWithoutSelf(LogStatus status) {
    var voters =
        status.members().stream()
            .filter(member -> member.vote().isVoting())
            .map(member -> PeerIds.node(member.peerId()))
            .toList();
    long others = voters.stream().filter(voter -> !voter.equals(self)).filter(alive).count();
    return !voters.contains(self) || others > voters.size() / 2;
  }
}
