package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the number of voters that an orchestrator states in the [BootstrapPlan#votersFile].
final class VotersFileJob {
  private static final Logger LOG = LoggerFactory.getLogger(VotersFileJob.class);

  private final AdminContext context;
  private final BootstrapPlan plan;

  VotersFileJob(AdminContext context, BootstrapPlan plan) {
    this.context = context;
    this.plan = plan;
  }

  /// Must be called periodically on the leader.
  void poll() throws IOException, InterruptedException {
    var voters = plan.voters().stream().map(BootstrapPeer::id).toList();
    if (context.settings().tryChange("node " + context.node(), now -> change(now, voters))
        instanceof SettingsWriter.Outcome.Failed(var _, var reason)) {
      TaskMonitor.failRun(LOG, "cannot change the number of voters, retrying: {}", reason);
    }
  }

  private Optional<SettingsChange.Builder> change(Settings now, List<String> voters) {
    if (voters.isEmpty() || now.awaitedFounders() > 0) {

      return Optional.empty();
    }
    var change =
        SettingsChanges.policy(now, policy -> policy.setWantedVoters(voters.size()))
            .filter(_ -> now.wantedVoters() != voters.size())
            .orElseGet(SettingsChange::newBuilder);
    for (var name : now.nodes().keySet()) {
      var member = now.get(Kind.NODE, name).orElseThrow();
      boolean isNonVoting = !voters.contains(name);
      if (plan.isRemovable(name) && member.getNode().getNonVoting() != isNonVoting) {
        change
            .addExpected(member)
            .addSet(
                member.toBuilder().setNode(member.getNode().toBuilder().setNonVoting(isNonVoting)));
      }
    }
    return Optional.of(change).filter(each -> each.getSetCount() > 0);
  }
}
