package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests ZONEMD verification of zones that are transferred from Knot DNS, which generates the
/// ZONEMD records.
@Tag("slow")
class ZonemdTransferTest {
  private static final String ZONE = "z.example.";
  private static final int EDITS = 10;

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// Runs Knot DNS with additional zone options, such as those for signing and ZONEMD generation.
  private record ZonemdKnot(String more) implements ServerKind {
    @Override
    public List<String> prepare(Path home, int port, List<TestZoneFile> zones) throws IOException {
      var command = PrimaryServer.KNOT.prepare(home, port, zones);
      Files.writeString(home.resolve("knot.conf"), more, StandardOpenOption.APPEND);
      return command;
    }

    @Override
    public String name() {
      return "knot";
    }
  }

  private RunningServer knot(String more) throws Exception {
    PrimaryServer.KNOT.program().assumeInstalled();
    var file =
        Files.writeString(
            directory.resolve("z.zone"),
            """
            $ORIGIN z.example.
            $TTL 300
            @ SOA ns hostmaster 1 7200 3600 1209600 300
            @ NS ns
            ns A 192.0.2.1
            mail MX 10 Mail.Example.NET.
            """);
    return RunningServer.start(
        new ZonemdKnot(more),
        directory.resolve("primary" + System.nanoTime()),
        FreePort.choose(),
        List.of(new TestZoneFile(ZONE, file)));
  }

  private PrimaryStatus follow(InetSocketAddress primary, boolean mustBeNew) throws Exception {
    var request =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(ZONE)
            .setKey(PrimaryServer.KEY)
            .addAddresses("127.0.0.1:" + primary.getPort())
            .setMustBeNew(mustBeNew)
            .setZonemd(true);
    return SecondaryTestNodes.awaitRefresh(node, node.admin().followPrimaries(request.build()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"zonemd-sha384", "zonemd-sha512"})
  void everyVersionOfASignedZonePassesZonemdVerification(String kind) throws Exception {
    try (var primary = knot("    dnssec-signing: on\n    zonemd-generate: " + kind + "\n")) {
      assertEquals("", follow(primary.address(), true).getContact().getFailure());
      var resolver = new SimpleResolver(primary.address());
      resolver.setTSIGKey(new TSIG(TSIG.HMAC_SHA256, PrimaryServer.KEY, PrimaryServer.SECRET));
      resolver.setTCP(true);
      for (int i = 0; i < EDITS; i++) {
        var update = new Update(Name.fromString(ZONE));
        update.add(Name.fromString("n" + i + "." + ZONE), Type.A, 60, "192.0.2." + i);
        update.delete(Name.fromString("n" + (i - 2) + "." + ZONE));
        assertEquals(Rcode.NOERROR, resolver.send(update).getRcode());
        var request = ZoneRequest.newBuilder().setOrigin(ZONE).build();
        var status = SecondaryTestNodes.awaitRefresh(node, node.admin().refreshZone(request));
        assertEquals("", status.getContact().getFailure());
      }
      var steps = HistoryRequest.newBuilder().setOrigin(ZONE).setPageSize(100).build();
      assertTrue(
          node.admin().getHistory(steps).getEntriesList().stream()
              .anyMatch(step -> step.getComment().equals("IXFR")));
    }
  }

  @Test
  void aZoneWithoutZonemdIsRejectedAndListedAsPending() throws Exception {
    try (var primary = knot("")) {
      var failure = follow(primary.address(), true).getContact().getFailure();
      assertTrue(failure.contains("the zone has no ZONEMD record"), failure);

      var listed = node.admin().listZones(ListZonesRequest.getDefaultInstance()).getZonesList();
      assertEquals(1, listed.size());
      assertTrue(listed.getFirst().getAwaited());
      assertEquals(failure, listed.getFirst().getFailure());
      var shown = node.admin().getZone(ZoneRequest.newBuilder().setOrigin(ZONE).build());
      assertEquals(listed.getFirst(), shown);
    }
    try (var primary = knot("    zonemd-generate: zonemd-sha384\n")) {
      assertEquals("", follow(primary.address(), false).getContact().getFailure());
      var listed = node.admin().listZones(ListZonesRequest.getDefaultInstance()).getZonesList();
      assertEquals(1, listed.size());
      assertTrue(listed.getFirst().getRecords() > 0);
    }
  }
}
