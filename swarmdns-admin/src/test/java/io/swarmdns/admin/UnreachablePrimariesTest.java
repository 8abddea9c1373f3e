package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that unreachable primary servers do not delay other zones, and that their own zones are
/// transferred promptly when the servers recover.
@Tag("slow")
class UnreachablePrimariesTest {
  private static final String ZONE = "z.example.";
  private static final int SERVERS = 200;
  private static final int ZONES = 5_000;

  /// Failed refreshes are always retried after a minute. This shorter timeout distinguishes an
  /// immediate retry from that regular retry.
  private static final Duration BEFORE_REGULAR_RETRY = Duration.ofSeconds(50);

  @TempDir Path directory;
  private final Set<DatagramChannel> queried = new HashSet<>();

  /// Checks the order of events. `scripts/bench refresh` measures the time.
  @Test
  void unreachablePrimariesDoNotDelayOtherZones() throws Exception {
    PrimaryServer.KNOT.program().assumeInstalled();
    var file =
        Files.writeString(
            directory.resolve("z.zone"),
            "@ 60 SOA ns m 1 3600 600 86400 60\n@ 60 NS ns.example.\n");
    var silent = new ArrayList<DatagramChannel>();
    try (var node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")));
        var primary =
            RunningServer.start(
                PrimaryServer.KNOT,
                directory.resolve("primary"),
                FreePort.choose(),
                List.of(new TestZoneFile(ZONE, file)))) {
      var request =
          FollowPrimariesRequest.newBuilder()
              .setOrigin(ZONE)
              .setKey(PrimaryServer.KEY)
              .addAddresses("127.0.0.1:" + primary.address().getPort())
              .setMustBeNew(true);
      SecondaryTestNodes.awaitRefresh(node, node.admin().followPrimaries(request.build()));

      for (int i = 1; i <= SERVERS; i++) {
        var server = DatagramChannel.open();
        silent.add(server);
        server
            .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.21." + i), 0))
            .configureBlocking(false);
      }
      for (int from = 0; from < ZONES; from += SERVERS) {
        var change = SettingsChange.newBuilder();
        for (int i = 0; i < SERVERS; i++) {
          change.addSet(follows("z" + (from + i) + ".silent.example.", silent.get(i).socket()));
        }
        node.context.settings().change("test", _ -> Optional.of(change));
      }
      Poll.until("a silent server is queried", () -> silent.stream().anyMatch(this::wasQueried));
      for (int i = 0; i < 3; i++) {
        var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
        var status = SecondaryTestNodes.awaitRefresh(node, node.admin().refreshZone(zone));
        assertEquals("", status.getContact().getFailure());
      }
      assertFalse(
          silent.stream().allMatch(this::wasQueried),
          "the refreshes have waited until every silent server was queried");
    } finally {
      for (var server : silent) {
        server.close();
      }
    }
  }

  @Test
  void allZonesOfARecoveredPrimaryAreTransferred() throws Exception {
    var missing = PowerDns.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    int port = FreePort.choose();
    var zones = List.of("a.example.", "b.example.", "c.example.");
    var files = new ArrayList<TestZoneFile>();
    try (var node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")))) {
      for (var zone : zones) {
        var text = "$ORIGIN " + zone + "\n@ 60 SOA ns m 1 3600 600 86400 60\n@ 60 NS ns.example.\n";
        files.add(
            new TestZoneFile(zone, Files.writeString(directory.resolve(zone + "zone"), text)));
        var request =
            FollowPrimariesRequest.newBuilder()
                .setOrigin(zone)
                .addAddresses("127.0.0.1:" + port)
                .setMustBeNew(true);
        var status =
            SecondaryTestNodes.awaitRefresh(node, node.admin().followPrimaries(request.build()));
        assertTrue(status.getContact().getFailure().contains("cannot connect to 127.0.0.1"));
      }
      try (var _ =
          RunningServer.start(new PowerDns(directory), directory.resolve("home"), port, files)) {
        var first = ZoneRequest.newBuilder().setOrigin(zones.getFirst()).build();
        var status = SecondaryTestNodes.awaitRefresh(node, node.admin().refreshZone(first));
        assertEquals("", status.getContact().getFailure());
        Poll.until(
            () -> "all zones are transferred",
            BEFORE_REGULAR_RETRY,
            () ->
                zones.stream()
                    .allMatch(zone -> node.store.current().get(ZoneId.ofOrigin(zone)) != null));
      }
    }
  }

  /// Returns whether the server has received any query so far.
  private boolean wasQueried(DatagramChannel server) {
    try {
      if (server.receive(ByteBuffer.allocate(512)) != null) {
        queried.add(server);
      }
      return queried.contains(server);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Setting follows(String zone, DatagramSocket server) {
    var address = server.getLocalAddress().getHostAddress() + ":" + server.getLocalPort();
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.PRIMARY_SOURCE, zone))
        .setPrimarySource(PrimarySource.newBuilder().addAddresses(address).setAsked(1).setGiven(1))
        .build();
  }
}
