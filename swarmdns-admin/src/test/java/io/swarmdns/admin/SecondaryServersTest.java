package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static io.swarmdns.admin.AdminRequests.setAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.tsig.TsigAlgorithm;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.proto.FollowedCatalog;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.SecondaryStatus.Contact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneAtSecondary;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.DomainName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the management of secondary servers, and the NOTIFY messages that a [LoopbackSecondary]
/// receives.
@Tag("slow")
class SecondaryServersTest {
  private static final String ZONE = "example.org.";
  private static final TsigSharedKey KEY =
      new TsigSharedKey(DomainName.parse("transfer"), TsigAlgorithm.HMAC_SHA256, new byte[32]);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void addTsigKey() throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.TSIG_KEY, KEY.name().toString()))
            .setTsigKey(
                TsigKey.newBuilder()
                    .setAlgorithm(KEY.algorithm().toString())
                    .setSecret(ByteString.copyFrom(KEY.secret())))
            .build());
  }

  private void add(String address, String key, String... zones) {
    var _ =
        node.admin()
            .addSecondary(
                SecondarySetting.newBuilder()
                    .setAddress(address)
                    .setKey(key)
                    .addAllZones(List.of(zones))
                    .build());
  }

  private static SecondarySetting setting(String address, String key, String zone) {
    return SecondarySetting.newBuilder().setAddress(address).setKey(key).addZones(zone).build();
  }

  private String append(String address, String key, String zone) {
    return node.admin().appendSecondary(setting(address, key, zone)).getAdvice();
  }

  private List<ZoneAtSecondary> sendNotify(String zone) {
    return node.admin()
        .notifyZone(ZoneRequest.newBuilder().setOrigin(zone).build())
        .getSecondariesList();
  }

  private SecondaryStatus status() {
    var reply = node.admin().listSecondaries(ListSecondariesRequest.getDefaultInstance());
    assertEquals(1, reply.getSecondariesCount(), reply.toString());
    return reply.getSecondaries(0);
  }

  @Test
  void aSecondaryGetsSignedNotifiesAndIsTracked() throws Exception {
    addTsigKey();
    assertCommitted(edit(node, createZone(ZONE)));
    try (var secondary = new LoopbackSecondary(0, Optional.of(KEY))) {
      add(secondary.address(), "Transfer");
      Poll.until(
          "the secondary has received NOTIFY for the existing zone",
          () -> secondary.notifies.size() == 1);
      Poll.until(
          "the status shows the secondary as reached",
          () -> status().getContact() == Contact.REACHED);

      assertCommitted(edit(node, setAddress(ZONE, "192.0.2.7")));
      long serial = AdminRequests.zone(node, ZONE).getSerial();
      Poll.until("the secondary has received NOTIFY", () -> secondary.notifies.size() == 2);
      assertEquals(serial, secondary.notifies.get(1).serial());
      Poll.until("the secondary has caught up", () -> status().getZonesBehind() == 0);

      for (int i = 0; i < 100; i++) {
        assertCommitted(edit(node, setAddress(ZONE, "192.0.2." + i)));
      }
      Poll.until(
          "the secondary has received NOTIFY for the last serial",
          () -> secondary.notifies.getLast().serial() == serial + 100);
      for (int i = 1; i < secondary.notifies.size(); i++) {
        long pause =
            secondary.notifies.get(i).atMillis() - secondary.notifies.get(i - 1).atMillis();
        assertTrue(i == 1 || pause > 900, "two NOTIFYs within " + pause + " ms");
      }
    }
  }

  @Test
  void aLaggingSecondaryIsShownWithTheReason() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      secondary.lags = true;
      add(secondary.address(), "");
      Poll.until("the secondary has received NOTIFY", () -> !secondary.notifies.isEmpty());
      Poll.until(
          "the status shows the lagging secondary as reached",
          () -> status().getContact() == Contact.REACHED);
      assertEquals(1, status().getZonesBehind());
      assertEquals(List.of(ZONE), status().getExamplesList());
      var there = node.admin().getZoneAtSecondaries(zone).getSecondaries(0);
      assertFalse(there.hasSerial());
      assertEquals("responds with REFUSED", there.getProblem());

      secondary.lags = false;
      var told = node.admin().notifyZone(zone);
      assertEquals("", told.getSecondaries(0).getProblem());
      there = node.admin().getZoneAtSecondaries(zone).getSecondaries(0);
      assertEquals(told.getSerial(), there.getSerial());
      Poll.until(
          "the status shows that the secondary has caught up",
          () -> status().getZonesBehind() == 0);

      secondary.isSilent = true;
      assertCommitted(edit(node, setAddress(ZONE, "192.0.2.7")));
      Poll.until(
          "the status shows the secondary as unresponsive",
          () -> status().getContact() == Contact.SILENT_SECONDARY);
      assertEquals("does not respond", status().getProblem());
    }
  }

  @Test
  void aLaggingNodeDelaysNotifyForSomeSeconds() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      add(secondary.address(), "");
      Poll.until(
          "the secondary has received NOTIFY for the existing zone",
          () -> secondary.notifies.size() == 1);
      node.liveNodes.put("n2", "");
      long begin = System.currentTimeMillis();
      assertCommitted(edit(node, setAddress(ZONE, "192.0.2.7")));
      Poll.until("the secondary has received NOTIFY", () -> secondary.notifies.size() == 2);
      long pause = secondary.notifies.get(1).atMillis() - begin;
      assertTrue(pause >= 4_900 && pause < 10_000, "NOTIFY arrived after " + pause + " ms");
    }
  }

  @Test
  void aSecondaryIsNotifiedOnlyOfItsZones() throws Exception {
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      add(secondary.address(), "", "example.org");
      assertCommitted(edit(node, createZone("example.net.")));
      assertCommitted(edit(node, createZone("sub.example.org.")));
      Poll.until("the secondary has received NOTIFY", () -> !secondary.notifies.isEmpty());
      assertEquals("sub.example.org.", secondary.notifies.getFirst().zone());
      assertEquals(1, secondary.notifies.size());
      var remove = RemoveSecondaryRequest.newBuilder().setAddress(secondary.address()).build();
      var _ = node.admin().removeSecondary(remove);
      assertCommitted(edit(node, setAddress("sub.example.org.", "192.0.2.7")));
      Poll.throughout(
          Duration.ofSeconds(2),
          "a removed secondary receives no NOTIFY",
          () -> secondary.notifies.size() == 1);
    }
  }

  @Test
  void serversInNsRecordsAreNotifiedIfConfigured() throws Exception {
    try (var secondary = new LoopbackSecondary(node.nameServerPort, Optional.empty())) {
      var ofZone = createZone(ZONE);
      ofZone
          .getCreateBuilder()
          // the name server's address
          .setText(AdminRequests.ZONE.replace("192.0.2.1", "127.0.0.1"));
      assertCommitted(edit(node, ofZone));
      Poll.throughout(
          Duration.ofMillis(500),
          "name servers receive no NOTIFY by default",
          secondary.notifies::isEmpty);
      add("ns", "");
      Poll.until("the secondary has received NOTIFY", () -> !secondary.notifies.isEmpty());
      assertCommitted(edit(node, setAddress(ZONE, "192.0.2.7")));
      Poll.until("the secondary has received NOTIFY", () -> secondary.notifies.size() == 2);
    }
  }

  @Test
  void aSecondaryWithAHigherSerialIsShownAsAhead() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      secondary.lags = true;
      secondary.serve(ZONE, 500);
      add(secondary.address(), "");

      Poll.until(
          "the secondary is ahead", () -> status().getProblem().contains("(serial 500, here 1)"));
      assertEquals(1, status().getZonesAhead());
      assertEquals(List.of(ZONE), status().getExamplesList());
      var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
      assertEquals(500, node.admin().getZoneAtSecondaries(zone).getSecondaries(0).getSerial());
    }
  }

  @Test
  void notifyWaitsUntilTheNodeListens() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    var listening = new CompletableFuture<Boolean>();
    node.context.secondaries().holdUntil(listening);
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      add(secondary.address(), "");
      Poll.until("the zone is queued", () -> status().getZonesBehind() == 1);
      Poll.throughout(Duration.ofMillis(200), "nothing is sent", secondary.notifies::isEmpty);

      listening.complete(true);
      Poll.until("the secondary has received NOTIFY", () -> !secondary.notifies.isEmpty());
    }
  }

  @Test
  void aConsumedCatalogIsAnnouncedOnlyOnRequest() throws Exception {
    assertCommitted(edit(node, createZone(ZONE)));
    assertCommitted(edit(node, createZone("catalog.")));
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FOLLOWED_CATALOG, "catalog."))
            .setFollowedCatalog(FollowedCatalog.getDefaultInstance())
            .build());
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      secondary.serve(ZONE, 1);
      add(secondary.address(), "");
      Poll.until(
          "the secondary is current",
          () -> {
            var now = status();
            return now.getContact() == Contact.REACHED && now.getZonesBehind() == 0;
          });
      assertEquals(List.of(), sendNotify("catalog."));
      assertEquals(List.of(), secondary.notifies);

      add(secondary.address(), "", "catalog.");
      Poll.until("the secondary has received NOTIFY", () -> !secondary.notifies.isEmpty());
    }
  }

  @Test
  void addReportsTheSettingThatItReplaces() throws Exception {
    addTsigKey();
    var first = setting("127.0.0.1:1", "transfer", "a.example.");
    assertEquals("", node.admin().addSecondary(first).getAdvice());
    assertEquals("", node.admin().addSecondary(first).getAdvice());

    var advice = node.admin().addSecondary(setting("127.0.0.1:1", "", "b.example.")).getAdvice();

    assertTrue(advice.contains("a.example. with TSIG key transfer."), advice);
    assertEquals(List.of("b.example."), status().getSetting().getZonesList());
  }

  @Test
  void appendedZonesUseTheirOwnKey() throws Exception {
    addTsigKey();
    try (var secondary = new LoopbackSecondary(0, Optional.of(KEY))) {
      add(secondary.address(), "", ZONE);
      assertEquals("", append(secondary.address(), "transfer", "org."));
      assertCommitted(edit(node, createZone(ZONE)));
      assertCommitted(edit(node, createZone("signed.org.")));

      assertEquals(List.of(ZONE, "org."), status().getSetting().getZonesList());
      Poll.until("the signed NOTIFY is accepted", () -> !secondary.notifies.isEmpty());
      assertEquals("signed.org.", secondary.notifies.getFirst().zone());
      Poll.until(
          "the first zone is still unsigned",
          () ->
              sendNotify(ZONE)
                  .getFirst()
                  .getProblem()
                  .startsWith("refuses NOTIFY from 127.0.0.1 (REFUSED); allow"));
      Poll.until(
          "the list has the remedy",
          () -> status().getProblem().contains("transfers.source-addresses"));
      var keys = node.admin().listKeys(ListKeysRequest.getDefaultInstance()).toString();
      assertTrue(keys.contains("secondary " + secondary.address()), keys);

      var advice = append(secondary.address(), "transfer", ZONE);
      assertTrue(advice.contains(ZONE + " without a TSIG key"), advice);
      Poll.until(
          "the first zone is signed", () -> sendNotify(ZONE).getFirst().getProblem().isEmpty());
    }
  }

  @Test
  void appendingToAllZonesKeepsAllZones() throws Exception {
    addTsigKey();
    add("127.0.0.1:1", "");
    var _ = append("127.0.0.1:1", "transfer", ZONE);

    assertEquals(List.of(), status().getSetting().getZonesList());
    assertEquals("transfer.", status().getSetting().getKeyOverrides(0).getKey());
  }

  @Test
  void invalidSecondariesAreRejected() throws Exception {
    assertFails(
        Status.Code.NOT_FOUND, "TSIG key transfer. not found", () -> add("192.0.2.53", "transfer"));
    assertFails(Status.Code.INVALID_ARGUMENT, "an IP address", () -> add("ns1.example.org", ""));
    assertFails(Status.Code.INVALID_ARGUMENT, "an IP address", () -> add("300.0.2.53", ""));
    assertFails(
        Status.Code.INVALID_ARGUMENT, "port up to 65535", () -> add("192.0.2.53:70000", ""));
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "cannot be used as a server address",
        () -> add("0.0.0.0", ""));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "a node of this cluster",
        () -> add("192.0.2.1:" + TestNode.OWN_PORT, ""));
    var unknown = RemoveSecondaryRequest.newBuilder().setAddress("192.0.2.53").build();
    assertFails(
        Status.Code.NOT_FOUND,
        "secondary server 192.0.2.53:53 not found",
        () -> {
          var _ = node.admin().removeSecondary(unknown);
        });
  }
}
