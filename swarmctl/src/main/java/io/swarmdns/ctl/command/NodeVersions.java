package io.swarmdns.ctl.command;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.StatusRequest;

/// Checks that the nodes know an option, because an older node ignores the unknown fields of a
/// request.
public final class NodeVersions {
  /// The feature level of version 0.2.0.
  private static final int LEVEL_OF_0_2 = 11;

  public static final int LEVEL_OF_0_3 = 12;
  public static final int LEVEL_OF_0_4 = 13;

  private NodeVersions() {}

  /// @throws CommandFailure if a live node is older than version 0.2.0
  public static void requireSupport(CommandSession session, String option)
      throws InterruptedException {
    requireSupport(session, option, LEVEL_OF_0_2);
  }

  public static void requireSupport(CommandSession session, String option, int featureLevel)
      throws InterruptedException {
    for (var node :
        session
            .cluster()
            .call(admin -> admin.getStatus(StatusRequest.getDefaultInstance()))
            .getNodesList()) {
      if (node.getLiveness() != Liveness.SILENT
          && node.getMetadata().getFeatureLevel() < featureLevel) {
        throw CommandFailure.refused(
            "node %s does not support %s; upgrade all nodes first"
                .formatted(node.getMetadata().getName(), option));
      }
    }
  }
}
