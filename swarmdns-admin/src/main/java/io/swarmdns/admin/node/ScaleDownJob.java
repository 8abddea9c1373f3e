package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the members that an orchestrator has deleted in order to shrink the cluster. Otherwise
/// they would stay enrolled, raise alerts and hold back the feature level.
///
/// A member is removed only if it is one of the [BootstrapPlan#surplusPeers], gossip reports it as
/// down, and its host name no longer resolves. Kubernetes publishes a pod's name as long as the pod
/// exists, so a pod that has only crashed or is unreachable remains a member.
public final class ScaleDownJob {
  private static final Logger LOG = LoggerFactory.getLogger(ScaleDownJob.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final AdminContext context;
  private final BootstrapPlan plan;
  private final VotersFileJob votersFile;

  /// The members that were gone at the previous poll. Two polls must agree, because a new leader
  /// may not have received gossip from all members yet.
  private List<String> previouslyGone = List.of();

  public ScaleDownJob(AdminContext context, BootstrapPlan plan) {
    this.context = context;
    this.plan = plan;
    votersFile = new VotersFileJob(context, plan);
  }

  /// Starts polling, if a size file is configured. The job acts only on the leader.
  public void start() {
    if (plan.sizeFile().isPresent()) {
      context
          .timer()
          .repeatOn("scaling", context.workers(), POLL_INTERVAL, POLL_INTERVAL, this::poll);
    }
  }

  void poll() {
    var previous = previouslyGone;
    previouslyGone = List.of();
    if (!context.log().status().isLeader()) {
      return;
    }
    try {
      votersFile.poll();
      previouslyGone =
          plan.surplusPeers().stream().filter(this::isGoneMember).map(BootstrapPeer::id).toList();
      for (var node : previouslyGone) {
        if (previous.contains(node)) {
          remove(node);
        }
      }
    } catch (IOException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot use swarm.bootstrap.size-file, so no node is removed: {}",
          ExceptionText.of(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isGoneMember(BootstrapPeer peer) {
    return context.clusterSettings().nodes().containsKey(peer.id())
        && !context.nodes().isAlive(peer.id())
        && !peer.hasResolvableName();
  }

  private void remove(String node) throws InterruptedException {
    var settings = context.clusterSettings();
    var blocker = NodeRemovalCheck.of(context).blocker(node, settings);
    if (blocker.isPresent()) {
      TaskMonitor.failRun(
          LOG,
          "cannot remove node {}, because {}; start the node again and drain it",
          node,
          blocker.get());
      return;
    }
    // A node that has rejoined in the meantime has a different setting, and is kept.
    var gone = settings.get(Kind.NODE, node);
    var outcome =
        context
            .settings()
            .tryChange(
                "node " + context.node(),
                now ->
                    gone.filter(_ -> gone.equals(now.get(Kind.NODE, node)))
                        .map(member ->
                            NodeHandler.removalChange(
                                now, member, "the cluster was scaled down", context.clock())));
    if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var reason)) {
      TaskMonitor.failRun(LOG, "cannot remove node {}, retrying: {}", node, reason);
    } else if (!context.clusterSettings().nodes().containsKey(node)) {
      LOG.info("removed node {}, because the cluster was scaled down", node);
    }
  }
}
