package io.swarmdns.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.SwarmStatus;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GeoDatabaseWarningTest {
  @Test
  void onlyDifferentDatabasesOnLiveNodesCauseAWarning() {
    var status =
        SwarmStatus.newBuilder()
            .addNodes(node("n1", "June"))
            .addNodes(node("n2", "June"))
            .addNodes(node("n3", ""))
            .addNodes(node("n4", "April").setLiveness(Liveness.SILENT));
    assertEquals(Optional.empty(), MemberWarnings.ofGeoDatabases(status.build()));

    assertEquals(
        Optional.of(
            "the nodes use different geolocation databases, so they may steer a client differently:"
                + " June on n1, n2; May on n5. Install the same file for geo.database on all nodes"),
        MemberWarnings.ofGeoDatabases(status.addNodes(node("n5", "May")).build())
            .map(Problem::text));
  }

  private static NodeStatus.Builder node(String name, String database) {
    return NodeStatus.newBuilder()
        .setMetadata(NodeMetadata.newBuilder().setName(name).setGeoDatabase(database));
  }
}
