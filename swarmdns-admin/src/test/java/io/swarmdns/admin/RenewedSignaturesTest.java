package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests transfers from a primary server that re-signs a zone without changing its serial.
@Tag("slow")
class RenewedSignaturesTest {
  private static final String ZONE = "z.example.";

  @TempDir Path directory;

  @Test
  void newSignaturesAreTransferredOnceWithoutANewSerial() throws Exception {
    var missing = PowerDns.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    var file =
        Files.writeString(
            directory.resolve("z.zone"),
            """
            $ORIGIN z.example.
            $TTL 300
            @ SOA ns hostmaster 5 7200 3600 1209600 300
            @ NS ns
            ns A 192.0.2.1
            """);
    var pdns = new PowerDns(directory);
    int port = FreePort.choose();
    try (var node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")));
        var _ =
            RunningServer.start(
                pdns, directory.resolve("home"), port, List.of(new TestZoneFile(ZONE, file)))) {
      var request =
          FollowPrimariesRequest.newBuilder()
              .setOrigin(ZONE)
              .addAddresses("127.0.0.1:" + port)
              .setMustBeNew(true);
      assertRefreshed(node, node.admin().followPrimaries(request.build()));
      assertFalse(readZone(node, ZoneVersion::isSigned));

      pdns.tool("secure-zone", ZONE);
      refresh(node);
      assertTrue(readZone(node, ZoneVersion::isSigned));
      assertEquals(2, versions(node));

      // PowerDNS signs each response again. That must not create new versions, because the signed
      // data is unchanged.
      refresh(node);
      refresh(node);
      assertEquals(2, versions(node));

      // A new key creates one version. Following the same primary server again creates none.
      pdns.tool("add-zone-key", ZONE, "zsk", "active", "ecdsa256");
      refresh(node);
      assertEquals(3, versions(node));
      assertRefreshed(node, node.admin().followPrimaries(request.setMustBeNew(false).build()));
      assertEquals(3, versions(node));
    }
  }

  private static void refresh(TestNode node) throws InterruptedException {
    assertRefreshed(
        node, node.admin().refreshZone(ZoneRequest.newBuilder().setOrigin(ZONE).build()));
  }

  private static void assertRefreshed(TestNode node, PrimaryStatus asked)
      throws InterruptedException {
    var status = SecondaryTestNodes.awaitRefresh(node, asked);
    assertEquals("", status.getContact().getFailure());
    assertEquals(5, status.getSerial());
  }

  private static <T> T readZone(TestNode node, Function<ZoneVersion, T> reader) {
    try (var zone = node.store.lease(ZoneId.ofOrigin(ZONE)).orElseThrow()) {
      return reader.apply(zone.get());
    }
  }

  private static int versions(TestNode node) {
    var request = HistoryRequest.newBuilder().setOrigin(ZONE).setPageSize(100).build();
    return node.admin().getHistory(request).getEntriesCount();
  }
}
