package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.cluster.recovery.RecoveryDecision.Action;
import io.swarmdns.cluster.recovery.RecoveryDecision.Situation;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.RecoveryState;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out a [RecoveryDecision]. The node first suspends its logs and lists the changes that
/// the recovered cluster may lack. It then either stays fenced, or adopts the recovery, whereupon
/// [GroupReplica] sets the log of group 0 aside and fetches the new one. Thread-safe.
final class RecoveryFence {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryFence.class);

  private final LocalGroup.Context context;
  private final LocalGroups groups;
  private final GroupReplica root;
  private final RecoveryFile file;
  private volatile Optional<String> failure = Optional.empty();

  RecoveryFence(LocalGroup.Context context, LocalGroups groups, GroupReplica root) {
    this.context = context;
    this.groups = groups;
    this.root = root;
    file = context.shared().recoveries();
  }

  /// Reacts to another node's recoveries. Blocks. The next call repeats any step that has failed.
  synchronized void handle(CertifiedKey peer, RecoveryStanding theirs) {
    var decision = decision();
    var action = decision.decide(peer.subject(), theirs);
    if (action == Action.REPORT || context.trust().isRevoked(peer)) {
      return;
    }
    try {
      var recovery = decision.missed(theirs).getFirst();
      file.fence(
          file.state().getFence().toBuilder()
              .setRecovery(recovery)
              .setCanRejoin(decision.canRejoin(theirs)));
      for (var group : groups.all()) {
        if (group.number() == 0
            || group.location().founding() != theirs.getFoundingsOrDefault(group.number(), 0)) {
          listLostChanges(group);
        }
      }
      if (action == Action.REJOIN) {
        rejoin(theirs);
      }
      failure = Optional.empty();
    } catch (IOException | RuntimeException e) {
      failure = Optional.of(ExceptionText.of(e));
    }
  }

  private RecoveryDecision decision() {
    return new RecoveryDecision(
        context.shared().name(),
        file.state().getRecoveriesList(),
        context.settings().get(),
        situation());
  }

  private Situation situation() {
    var log = root.status();
    if (log.members().isEmpty() && root.state().position().index() < 0) {
      return Situation.EMPTY;
    }
    if (Files.exists(context.files().rejoinRequest())) {
      return Situation.REJOIN_REQUESTED;
    }
    return log.role() == LogRole.LISTENER && !log.hasLeaderContact()
        ? Situation.STRANDED
        : Situation.NORMAL;
  }

  private void listLostChanges(LocalGroup group) throws IOException {
    var fence = file.state().getFence();
    long committed = group.group().status().committedIndex();
    if (committed > fence.getListedIndexesOrDefault(group.number(), -1)) {
      var none = BranchPoint.getDefaultInstance();
      var point = fence.getRecovery().getGroupsOrDefault(group.number(), none);
      group
          .group()
          .exportAfter(
              point.getFounding() == group.location().founding() ? point : none,
              context.files().lostChanges());
      file.fence(fence.toBuilder().putListedIndexes(group.number(), committed));
    }
  }

  private void rejoin(RecoveryStanding theirs) throws IOException {
    var next =
        RecoveryState.newBuilder()
            .addAllRecoveries(theirs.getRecoveriesList())
            .putAllFoundings(theirs.getFoundingsMap());
    if (situation() != Situation.EMPTY) {
      next.setObsoletePeerId(root.peerId())
          .setBranchPoint(
              file.state()
                  .getFence()
                  .getRecovery()
                  .getGroupsOrDefault(0, BranchPoint.getDefaultInstance()));
    }
    Files.deleteIfExists(context.files().rejoinRequest());
    file.write(next);
    LOG.info("joining the cluster that was recovered from node {}", file.last().getNode());
  }

  /// Returns the reason why the last attempt to store the fence or the lost changes failed.
  Optional<String> failure() {
    return failure;
  }

  /// Returns the warning of a fenced node.
  Optional<Problem> warning() {
    return Optional.of(file.state())
        .filter(RecoveryState::hasFence)
        .map(RecoveryState::getFence)
        .map(fence ->
            new Problem(
                ProblemKind.FENCED,
                "this node is fenced, because a second cluster was "
                    + describe(fence.getRecovery())
                    + ". This node rejects changes, and answers queries from outdated zones",
                fence.getCanRejoin() ? keepingData(Remedy.of()) : withoutData(Remedy.of())));
  }

  /// Returns the warning about a node of the other side.
  Problem warning(CertifiedKey peer, RecoveryStanding theirs) {
    var node = peer.subject().name();
    var recoveries = theirs.getRecoveriesList();
    var subject = node + " runs in a second cluster, which ";
    if (Collections.indexOfSubList(file.state().getRecoveriesList(), recoveries) == 0) {
      return new Problem(
              ProblemKind.SECOND_CLUSTER,
              subject + "was left behind when this cluster was " + describe(file.last()),
              theirs.getFenced()
                  ? "That node is fenced and serves outdated zones; swarmctl status there shows how to rejoin"
                  : "That node is not fenced and may accept changes. Stop it, or upgrade it if it runs an"
                      + " older version; swarmctl status there then shows how to rejoin")
          .about("node " + node);
    }
    var choice = Remedy.of("Both clusters may accept changes, so choose one and stop the other. ");
    boolean canRejoin = !context.trust().isRevoked(peer) && decision().canRejoin(theirs);
    return new Problem(
            ProblemKind.SECOND_CLUSTER,
            subject + "was " + describe(recoveries.getLast()),
            canRejoin ? keepingData(choice) : withoutData(choice))
        .about("node " + node);
  }

  private static String describe(RecoveryRecord recovery) {
    return "recovered from "
        + recovery.getNode()
        + " at "
        + Instant.ofEpochSecond(recovery.getTimeMillis() / 1_000);
  }

  private Remedy keepingData(Remedy introduction) {
    return introduction.append(
        "To make this node rejoin that cluster, run: ",
        ShellCommand.of("touch", context.files().rejoinRequest()));
  }

  private Remedy withoutData(Remedy introduction) {
    return introduction.append(
        "To make this node rejoin that cluster, remove the node there if it is still listed, stop the node, move ",
        context.files().dataDirectory(),
        " away, and run swarmdnsd join with a new token");
  }
}
