package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Role;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/// Decides how this node reacts to a node with different recoveries.
///
/// @param self this node's name
/// @param own the recoveries that led to this node's log
/// @param settings this node's settings, which alone determine whom the node trusts
record RecoveryDecision(
    String self, List<RecoveryRecord> own, Settings settings, Situation situation) {
  enum Situation {
    /// The node has no log yet, so it has no settings and nothing to lose.
    EMPTY,
    /// The operator has requested that the node rejoin.
    REJOIN_REQUESTED,
    /// The node has neither a vote nor a leader, so it cannot accept changes anyway.
    STRANDED,
    NORMAL
  }

  enum Action {
    REPORT,
    FENCE,
    REJOIN
  }

  /// @param peer the subject of the other node's certificate, which must not be revoked
  Action decide(CertifiedSubject peer, RecoveryStanding theirs) {
    var missed = missed(theirs);
    if (missed.isEmpty()) {
      return Action.REPORT;
    }
    var enrolled = settings.nodes().get(peer.name());
    boolean isKnown =
        enrolled != null
            && HexFormat.of()
                .formatHex(enrolled.getEnrolment().toByteArray())
                .equals(peer.enrolment());
    boolean mayFence = isKnown && isPrimary(peer.name()) && isPrimary(missed.getFirst().getNode());
    boolean hasSurvived =
        missed.stream().noneMatch(each -> each.getLostVotersList().contains(self));
    boolean rejoins =
        switch (situation) {
          case EMPTY, REJOIN_REQUESTED -> true;
          case STRANDED -> isKnown && hasSurvived;
          case NORMAL -> mayFence && hasSurvived;
        };
    if (rejoins && canRejoin(theirs)) {
      return Action.REJOIN;
    }
    return mayFence ? Action.FENCE : Action.REPORT;
  }

  /// Returns the recoveries that follow this node's last one. The result is empty if the other node
  /// is behind, or has a competing recovery.
  List<RecoveryRecord> missed(RecoveryStanding theirs) {
    var all = theirs.getRecoveriesList();
    return Collections.indexOfSubList(all, own) == 0
        ? all.subList(own.size(), all.size())
        : List.of();
  }

  /// Returns whether this node can rejoin with its data directory. A log that this side has created
  /// since the recovery prevents that, because the other side may use its ID for another log.
  boolean canRejoin(RecoveryStanding theirs) {
    var missed = missed(theirs);
    return !missed.isEmpty()
        && theirs.getEnrolled()
        && settings.groups().entrySet().stream()
            .allMatch(group ->
                group.getValue().getFounding()
                    <= missed
                        .getFirst()
                        .getGroupsOrDefault(group.getKey(), BranchPoint.getDefaultInstance())
                        .getFounding());
  }

  private boolean isPrimary(String node) {
    return settings.nodes().getOrDefault(node, EnrolledNode.getDefaultInstance()).getRole()
        == Role.PRIMARY;
  }
}
