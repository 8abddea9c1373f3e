package io.swarmdns.admin.rpc;

import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.StatusRequest;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests calls that need a feature level which all nodes support, but which the leader has not
/// enabled yet.
class FeatureLevelWaitTest {
  private static final Grant TRANSFER = Grant.newBuilder().addVerbs(Verb.TRANSFER).build();

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    var current = NodeMetadata.newBuilder().setName("n1").setFeatureLevel(FeatureLevel.CURRENT);
    node.gossip.put("n1", new GossipNodeState(current.build(), true, 0));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// The calls have no deadline, like those of the HTTP API.
  @Test
  void callsWaitForTheLevelAndDoNotBlockOthers() throws Exception {
    var admin = AdminGrpc.newFutureStub(node.channel());
    var waiting =
        IntStream.range(0, CallExecutor.CONCURRENT_MAX)
            .mapToObj(_ -> admin.addGrant(TRANSFER))
            .toList();
    var _ = node.admin().getStatus(StatusRequest.getDefaultInstance());
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(SettingKey.Kind.FEATURE_LEVEL, Settings.SINGLETON))
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
    for (var call : waiting) {
      assertEquals(1, call.get(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS).getNumber());
    }
  }

  @Test
  void theReasonIsReturnedBeforeTheDeadline() throws Exception {
    node.enrol("n2", Role.PRIMARY, false);
    var _ = node.admin().getStatus(StatusRequest.getDefaultInstance()); // opens the connection
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "start any nodes that are down",
        () -> {
          var _ = node.admin().withDeadlineAfter(2, TimeUnit.SECONDS).addGrant(TRANSFER);
        });
  }
}
