package io.swarmdns.admin;

import static io.swarmdns.admin.Asking.address;
import static io.swarmdns.admin.Asking.creation;
import static io.swarmdns.admin.Asking.edit;
import static io.swarmdns.admin.Asking.fails;
import static io.swarmdns.admin.Asking.made;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.tsig.KeyAlgorithm;
import io.swarmdns.authority.tsig.SharedKey;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.SecondaryStatus.Contact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.DomainName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Secondaries by the admin service, and what one on this machine hears.
class SecondariesTest {
  private static final String ZONE = "example.org.";
  private static final SharedKey KEY =
      new SharedKey(DomainName.parse("transfer"), KeyAlgorithm.HMAC_SHA256, new byte[32]);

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

  private void everybodyKnowsHow() throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.ONLY))
            .setFeatureLevel(FeatureLevel.TRANSFERS)
            .build());
  }

  private void knowsTheKey() throws Exception {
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

  private SecondaryStatus status() {
    var reply = node.admin().listSecondaries(ListSecondariesRequest.getDefaultInstance());
    assertEquals(1, reply.getSecondariesCount(), reply.toString());
    return reply.getSecondaries(0);
  }

  @Test
  void aSecondaryHearsOfEachChangeSignedAndIsSeenToFollow() throws Exception {
    everybodyKnowsHow();
    knowsTheKey();
    made(edit(node, creation(ZONE)));
    try (var secondary = new LoopbackSecondary(0, Optional.of(KEY))) {
      add(secondary.address(), "Transfer");
      Poll.until("it has the zone that was there", () -> secondary.told.size() == 1);
      Poll.until("that is seen", () -> status().getContact() == Contact.REACHED);

      made(edit(node, address(ZONE, "192.0.2.7")));
      long serial = Asking.zone(node, ZONE).getSerial();
      Poll.until("the secondary has received NOTIFY", () -> secondary.told.size() == 2);
      assertEquals(serial, secondary.told.get(1).serial());
      Poll.until("it has followed", () -> status().getZonesBehind() == 0);

      for (int i = 0; i < 100; i++) {
        made(edit(node, address(ZONE, "192.0.2." + i)));
      }
      Poll.until("it has all of it", () -> secondary.told.getLast().serial() == serial + 100);
      for (int i = 1; i < secondary.told.size(); i++) {
        long pause = secondary.told.get(i).atMillis() - secondary.told.get(i - 1).atMillis();
        assertTrue(i == 1 || pause > 900, "two NOTIFYs within " + pause + " ms");
      }
    }
  }

  @Test
  void whoIsBehindAndWhyIsShown() throws Exception {
    everybodyKnowsHow();
    made(edit(node, creation(ZONE)));
    var zone = ZoneRequest.newBuilder().setOrigin(ZONE).build();
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      secondary.lags = true;
      add(secondary.address(), "");
      Poll.until("it was told", () -> !secondary.told.isEmpty());
      Poll.until("it is behind", () -> status().getContact() == Contact.REACHED);
      assertEquals(1, status().getZonesBehind());
      assertEquals(List.of(ZONE), status().getExamplesList());
      var there = node.admin().getZoneAtSecondaries(zone).getSecondaries(0);
      assertFalse(there.hasSerial());
      assertEquals("answers REFUSED", there.getProblem());

      secondary.lags = false;
      var told = node.admin().notifyZone(zone);
      assertEquals("", told.getSecondaries(0).getProblem());
      there = node.admin().getZoneAtSecondaries(zone).getSecondaries(0);
      assertEquals(told.getSerial(), there.getSerial());
      Poll.until("that is seen", () -> status().getZonesBehind() == 0);

      secondary.isSilent = true;
      made(edit(node, address(ZONE, "192.0.2.7")));
      Poll.until("it is silent", () -> status().getContact() == Contact.SILENT_SECONDARY);
      assertEquals("does not answer", status().getProblem());
    }
  }

  @Test
  void aNodeThatLagsHoldsItUpForSomeSeconds() throws Exception {
    everybodyKnowsHow();
    made(edit(node, creation(ZONE)));
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      add(secondary.address(), "");
      Poll.until("it has the zone", () -> secondary.told.size() == 1);
      node.liveNodes.put("n2", "");
      long begin = System.currentTimeMillis();
      made(edit(node, address(ZONE, "192.0.2.7")));
      Poll.until("the secondary has received NOTIFY", () -> secondary.told.size() == 2);
      long pause = secondary.told.get(1).atMillis() - begin;
      assertTrue(pause >= 4_900 && pause < 10_000, "told after " + pause + " ms");
    }
  }

  @Test
  void onlyZonesThatConcernASecondaryAreTold() throws Exception {
    everybodyKnowsHow();
    try (var secondary = new LoopbackSecondary(0, Optional.empty())) {
      add(secondary.address(), "", "example.org");
      made(edit(node, creation("example.net.")));
      made(edit(node, creation("sub.example.org.")));
      Poll.until("the secondary has received NOTIFY", () -> !secondary.told.isEmpty());
      assertEquals("sub.example.org.", secondary.told.getFirst().zone());
      assertEquals(1, secondary.told.size());
      var remove = RemoveSecondaryRequest.newBuilder().setAddress(secondary.address()).build();
      var _ = node.admin().removeSecondary(remove);
      made(edit(node, address("sub.example.org.", "192.0.2.7")));
      Poll.throughout(
          Duration.ofSeconds(2),
          "a removed secondary receives no NOTIFY",
          () -> secondary.told.size() == 1);
    }
  }

  @Test
  void serversInNsRecordsAreToldWhereThatIsAskedFor() throws Exception {
    everybodyKnowsHow();
    try (var secondary = new LoopbackSecondary(node.nameServerPort, Optional.empty())) {
      var ofZone = creation(ZONE);
      ofZone
          .getCreateBuilder()
          .setText(Asking.ZONE.replace("192.0.2.1", "127.0.0.1")); // of the name server
      made(edit(node, ofZone));
      Poll.throughout(
          Duration.ofMillis(500),
          "name servers receive no NOTIFY by default",
          secondary.told::isEmpty);
      add("ns", "");
      Poll.until("the secondary has received NOTIFY", () -> !secondary.told.isEmpty());
      made(edit(node, address(ZONE, "192.0.2.7")));
      Poll.until("the secondary has received NOTIFY", () -> secondary.told.size() == 2);
    }
  }

  @Test
  void whatCannotBeIsRefused() throws Exception {
    fails(Status.Code.FAILED_PRECONDITION, "upgrade those", () -> add("192.0.2.53", ""));
    everybodyKnowsHow();
    fails(Status.Code.NOT_FOUND, "no key transfer.", () -> add("192.0.2.53", "transfer"));
    fails(Status.Code.INVALID_ARGUMENT, "an IP address", () -> add("ns1.example.org", ""));
    fails(Status.Code.INVALID_ARGUMENT, "an IP address", () -> add("300.0.2.53", ""));
    fails(Status.Code.INVALID_ARGUMENT, "a port", () -> add("192.0.2.53:70000", ""));
    fails(Status.Code.INVALID_ARGUMENT, "no server's", () -> add("0.0.0.0", ""));
    fails(
        Status.Code.FAILED_PRECONDITION,
        "a node of this cluster",
        () -> add("192.0.2.1:" + TestNode.OWN_PORT, ""));
    var unknown = RemoveSecondaryRequest.newBuilder().setAddress("192.0.2.53").build();
    fails(
        Status.Code.NOT_FOUND,
        "no secondary 192.0.2.53:53",
        () -> {
          var _ = node.admin().removeSecondary(unknown);
        });
  }
}
