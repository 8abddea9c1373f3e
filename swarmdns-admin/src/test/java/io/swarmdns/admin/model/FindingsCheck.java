package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ClusterFindings.Input;
import io.swarmdns.proto.EditProgress;
import java.util.List;
import java.util.Set;

/// Compares the warnings of one commit in the life-cycle model with the findings that `zone check`
/// gains. Must be created directly before the commit.
final class FindingsCheck {
  private final ModelCluster cluster;
  private final String id;
  private final Input input;
  private final ClusterFindings before;

  FindingsCheck(ModelCluster cluster, String id, Input input) {
    this.cluster = cluster;
    this.input = input;
    this.id = id;
    before = ClusterFindings.of(cluster, Model.ZONES);
  }

  void compare(List<EditProgress> replies) {
    if (replies.stream().anyMatch(EditProgress::hasCommitted)) {
      var changed = id.equals(Model.BASE) ? Set.of(id, Model.IN_VIEW) : Set.of(id);
      ClusterFindings.of(cluster, Model.ZONES)
          .without(before)
          .assertReported("commit", ClusterFindings.ofCommit(replies), Set.of(id), changed, input);
    }
  }
}
