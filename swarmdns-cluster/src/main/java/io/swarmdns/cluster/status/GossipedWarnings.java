package io.swarmdns.cluster.status;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeTrouble;
import java.util.ArrayList;
import java.util.List;

/// Fits a node's warnings into its gossip metadata.
public final class GossipedWarnings {
  /// Below the size limit of the metadata, so that the other fields can still grow.
  private static final int METADATA_BYTES_MAX = 5 << 10;

  private static final Problem OMISSION =
      new Problem(ProblemKind.MORE_PROBLEMS, "further problems are not listed");

  private GossipedWarnings() {}

  /// @param warnings the most urgent first
  public static NodeMetadata replace(NodeMetadata metadata, List<Problem> warnings) {
    var next = metadata.toBuilder().clearTroubles();
    var omitted = new ArrayList<NodeTrouble>();
    for (var problem : warnings) {
      var warning = ProblemMessages.toGossip(problem);
      if (next.build().getSerializedSize() + warning.getSerializedSize() < METADATA_BYTES_MAX) {
        next.addTroubles(warning);
      } else {
        omitted.add(warning);
      }
    }
    if (!omitted.isEmpty()) {
      next.addTroubles(
          ProblemMessages.toGossip(OMISSION.since(omitted.getFirst().getSinceMillis())));
    }
    return next.build();
  }
}
