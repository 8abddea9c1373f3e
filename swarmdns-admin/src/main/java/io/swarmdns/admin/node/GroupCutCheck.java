package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.proto.RecoverGroupRequest;
import java.util.Optional;

/// Decides whether the recovery of a placement group may, or must, drop the end of the log.
record GroupCutCheck(Settings settings, GroupQuorum quorum) {
  /// Describes the requested cut, or throws if the request would lose applied changes or fail
  /// again.
  Optional<String> consequence(RecoverGroupRequest request) {
    long index = request.getCutBefore();
    if (index == 0) {
      requireNoDefect(request.getNode());
      return Optional.empty();
    }
    if (quorum.halted().stream()
        .noneMatch(holder ->
            holder.name().equals(request.getNode()) && report(holder).getHaltedIndex() == index)) {
      throw wrongSource(index);
    }
    for (var holder : quorum.holders()) {
      if (holder.alive() && report(holder).getLastIndex() >= index) {
        throw alreadyApplied(holder.name() + " has applied", index);
      }
      if (holder.alive() && !report(holder).getLeaderless()) {
        throw Arguments.failedPrecondition(
            holder.name()
                + " has not reported its last entry yet; repeat the command, or stop that node");
      }
    }
    return Optional.of(unlessBackedUp(request));
  }

  /// The source has no open log during a recovery, so only its warning names the entry.
  String consequenceOfRepeat(RecoverGroupRequest request) {
    var command =
        GroupQuorum.cutCommand(quorum.group(), request.getNode(), request.getCutBefore()) + ".";
    boolean isAdvised =
        quorum.holders().stream()
            .filter(holder -> holder.name().equals(request.getNode()))
            .flatMap(holder -> holder.metadata().stream())
            .flatMap(node -> ProblemMessages.fromGossip(node).stream())
            .anyMatch(warning -> warning.text().contains(command));
    if (!isAdvised) {
      throw wrongSource(request.getCutBefore());
    }
    return unlessBackedUp(request);
  }

  private static RuntimeException wrongSource(long index) {
    return Arguments.failedPrecondition(
        "--from must name a node that has failed to apply entry "
            + index
            + "; swarmctl status shows the nodes and the index");
  }

  private String unlessBackedUp(RecoverGroupRequest request) {
    long index = request.getCutBefore();
    if (settings
            .backups()
            .savedGroup(quorum.group())
            .filter(saved -> saved.getIndex() >= index)
            .isPresent()
        || settings
            .backups()
            .savedJournal(quorum.group())
            .filter(saved -> saved.getIndex() >= index)
            .isPresent()) {
      throw alreadyApplied("a backup contains", index);
    }
    return "Entry %d and all later entries will be dropped. %s will list them in its directory lost-changes, and keep the old log."
        .formatted(index, request.getNode());
  }

  private void requireNoDefect(String source) {
    long applied =
        quorum.sources().stream()
            .filter(holder -> holder.name().equals(source))
            .mapToLong(holder -> report(holder).getLastIndex())
            .findAny()
            .orElse(Long.MAX_VALUE);
    for (var holder : quorum.halted()) {
      long failed = report(holder).getHaltedIndex();
      if (failed > applied) {
        throw Arguments.failedPrecondition(
            "the recovered log would stop at entry %d again; install a fixed release, or drop the entry with --cut-before %d"
                .formatted(failed, failed));
      }
    }
  }

  private QuorumReport report(GroupQuorum.Holder holder) {
    return quorum.report(holder).orElse(QuorumReport.getDefaultInstance());
  }

  private static RuntimeException alreadyApplied(String evidence, long index) {
    return Arguments.failedPrecondition(
        "%s entry %d, so the cut would lose acknowledged changes; install a fixed release instead"
            .formatted(evidence, index));
  }
}
