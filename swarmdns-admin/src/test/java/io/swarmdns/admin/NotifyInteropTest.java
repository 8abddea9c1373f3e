package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that BIND, Knot DNS and NSD accept a node's TSIG-signed NOTIFY messages.
@Tag("slow")
class NotifyInteropTest {
  private static final String ZONE = "example.org.";

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void aPeerAcceptsATsigSignedNotify(NotifyInteropServer peer) throws Exception {
    Path copy = directory.resolve("copy.zone");
    Files.writeString(copy, "$ORIGIN example.org.\n" + AdminRequests.ZONE);
    try (var node = new TestNode(Files.createDirectory(directory.resolve("node")));
        var primary = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      try (var secondary =
          RunningServer.start(
              peer.of(primary.getLocalPort()), // never responds
              directory.resolve("peer"),
              node.nameServerPort,
              List.of(new TestZoneFile(ZONE, copy)))) {
        assertAcceptsNotify(node, secondary, peer);
      }
    }
  }

  private static void assertAcceptsNotify(
      TestNode node, RunningServer secondary, NotifyInteropServer peer) throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TSIG_KEY, "transfer."))
            .setTsigKey(
                TsigKey.newBuilder()
                    .setAlgorithm("hmac-sha256")
                    .setSecret(ByteString.copyFrom(new byte[32])))
            .build());
    assertCommitted(edit(node, createZone(ZONE)));
    var _ =
        node.admin()
            .addSecondary(
                SecondarySetting.newBuilder()
                    .setAddress("127.0.0.1:" + secondary.address().getPort())
                    .setKey("transfer")
                    .build());
    assertCommitted(edit(node, setAddress(ZONE, "192.0.2.7")));
    Poll.until(
        () -> "the NOTIFY is accepted:\n" + secondary.logTail(),
        Poll.TIMEOUT,
        () -> secondary.logTail().contains(peer.acceptedLogLine));
    var there =
        node.admin()
            .getZoneAtSecondaries(ZoneRequest.newBuilder().setOrigin(ZONE).build())
            .getSecondaries(0);
    assertEquals("", there.getProblem());
    assertEquals(1, there.getSerial(), "the secondary server still serves its initial copy");
  }
}
