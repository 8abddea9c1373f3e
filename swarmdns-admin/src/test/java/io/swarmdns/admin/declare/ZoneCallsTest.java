package io.swarmdns.admin.declare;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneCallsTest {
  private static final int LOCAL_GROUP = 1;
  private static final int REMOTE_GROUP = 2;

  @Test
  void aZoneIsAwaitedUntilItsCreationIsComplete(@TempDir Path directory) throws Exception {
    try (var node = new TestNode(directory)) {
      node.hold(LOCAL_GROUP);
      place(node, "reserved.", REMOTE_GROUP, node.requestId());
      place(node, "remote.", REMOTE_GROUP, ByteString.EMPTY);
      place(node, "unapplied.", LOCAL_GROUP, ByteString.EMPTY);
      node.importText(
          node.header("local.").setGroup(LOCAL_GROUP),
          "@ 60 SOA ns.example. h 1 7200 3600 1209600 60\n@ 60 NS ns.example.\n");

      assertTrue(isAwaited(node, "unknown."));
      assertTrue(isAwaited(node, "reserved."));
      assertTrue(isAwaited(node, "unapplied."));
      assertFalse(isAwaited(node, "remote."));
      assertFalse(isAwaited(node, "local."));
    }
  }

  private static void place(TestNode node, String zone, int group, ByteString maker)
      throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_ZONE, zone))
            .setPlacedZone(PlacedZone.newBuilder().setGroup(group).setMaker(maker))
            .build());
  }

  /// A cancelled call fails instead of waiting.
  private static boolean isAwaited(TestNode node, String zone) {
    try (var call = Context.current().withCancellation()) {
      call.cancel(null);
      call.run(() -> new ZoneCalls(node.context).whenPresent(node.admin(), ZoneId.parse(zone)));
      return false;
    } catch (StatusRuntimeException _) {
      return true;
    }
  }
}
