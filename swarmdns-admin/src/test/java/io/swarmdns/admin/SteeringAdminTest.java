package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.assertFails;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutSteeringPolicyRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SteeredRRset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the admin calls for pools on nodes that run no health checks.
class SteeringAdminTest {
  private static final String ENROLMENT = "ab".repeat(16);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    node.set(
        SettingsChanges.setting(Kind.FEATURE_LEVEL, Settings.SINGLETON)
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static PoolSpec.Builder pool(String zone, String name, int targets) {
    var pool = PoolSpec.newBuilder().setZone(zone).setName(name);
    pool.getCheckBuilder().setUrl("tcp://:443");
    IntStream.rangeClosed(1, targets)
        .forEach(i -> pool.addTargetsBuilder().setAddress("192.0.2." + i));
    return pool;
  }

  private void put(PoolSpec.Builder pool) {
    var _ = node.admin().putPool(PutPoolRequest.newBuilder().setPool(pool).build());
  }

  private static EditProgress set(TestNode at, String owner, String type, String data) {
    var zone = ZoneEdit.newBuilder().setOrigin("example.");
    var set = zone.getOperationsBuilder().addOperationsBuilder().getSetBuilder();
    set.setOwner(owner).setType(type).addRecords(data);
    return edit(at, zone);
  }

  private void becomeScopedEditor() throws Exception {
    var bob =
        AdminPolicy.newBuilder()
            .setLevel(AdminPolicy.Level.EDITOR)
            .addZones("example.")
            .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(ENROLMENT)));
    node.set(SettingsChanges.setting(Kind.ADMIN, "bob").setAdmin(bob).build());
    node.caller = node.admin("bob", ENROLMENT);
  }

  @Test
  void aPoolThatIsUsedInAGroupOfAnotherNodeCannotBeDeleted() throws Exception {
    try (var other = new TestNode("n2", Files.createDirectory(directory.resolve("n2")), node)) {
      other.hold(1);
      put(pool("", "eu", 1));
      assertCommitted(edit(other, createZone("example.", 1)));
      assertCommitted(set(other, "www", "POOL", "eu"));
      var name = SteeringName.newBuilder().setName("eu").build();
      assertFails(Code.FAILED_PRECONDITION, "www.example.", () -> node.admin().deletePool(name));

      assertCommitted(edit(other, AdminRequests.remove("example.")));
      var _ = node.admin().deletePool(name);
      assertFails(Code.NOT_FOUND, "pool eu not found", () -> node.admin().getPool(name));
    }
  }

  @Test
  void theStatusListsAllDrainsOfTheClusterButOnlyTheFirstOfZones() throws Exception {
    for (var zone : List.of("", "example.")) {
      for (int i = 0; i < 103; i++) {
        var drain = TargetDrain.newBuilder().setZone(zone).setAddress("192.0.2." + i).build();
        node.set(
            Setting.newBuilder().setKey(DrainSettings.key(drain)).setTargetDrain(drain).build());
      }
    }

    var warnings = node.admin().getStatus(StatusRequest.getDefaultInstance()).getWarningsList();
    assertEquals(103, warnings.stream().filter(text -> text.startsWith("target 192.")).count());
    assertEquals(100, warnings.stream().filter(text -> text.contains("example.: target")).count());
    assertTrue(
        warnings.toString().contains("there are 3 more drains in zones"), warnings::toString);
  }

  @Test
  void theQuotaOfAScopedEditorCoversAllItsZones() throws Exception {
    becomeScopedEditor();
    assertCommitted(edit(node, createZone("example.")));
    assertCommitted(edit(node, createZone("sub.example.")));
    put(pool("example.", "a", 100));
    put(pool("sub.example.", "b", 100));
    assertFails(Code.FAILED_PRECONDITION, "quota of 200", () -> put(pool("example.", "c", 1)));
    put(pool("example.", "c", 1).clearCheck());
  }

  @Test
  void theLuaChecksOfAScopedEditorHaveAQuota() throws Exception {
    becomeScopedEditor();
    assertCommitted(edit(node, createZone("example.")));
    var targets =
        IntStream.rangeClosed(1, 100)
            .mapToObj(i -> "'192.0.2." + i + "'")
            .collect(Collectors.joining(","));
    var script = "A \"ifportup(%d, {" + targets + "})\"";
    assertCommitted(set(node, "a", "LUA", script.formatted(1)));
    assertCommitted(set(node, "b", "LUA", script.formatted(2)));
    assertCommitted(set(node, "same-checks", "LUA", script.formatted(2)));
    var refused = set(node, "c", "LUA", script.formatted(3)).getRefused();
    assertTrue(refused.toString().contains("quota of 200"), refused::toString);
  }

  @Test
  void aZoneThatIsSignedElsewhereCannotGetSteeringRecords() {
    var text =
        """
        $TTL 60
        @ SOA ns.example.net. hostmaster 1 3600 600 86400 60
        @ NS ns.example.net.
        @ DNSKEY 257 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4=
        @ NSEC @ NS SOA RRSIG NSEC DNSKEY
        """
            + Stream.of("SOA", "NS", "DNSKEY", "NSEC")
                .map("@ RRSIG %s 15 1 60 20600101000000 20200101000000 3613 @ AAAA\n"::formatted)
                .collect(Collectors.joining());
    var zone = ZoneEdit.newBuilder().setOrigin("example.");
    zone.getCreateBuilder().setText(text + "@ ALIAS lb.example.net.\n");
    var reason = "signed externally cannot have POOL";
    var whole = edit(node, zone);
    assertTrue(whole.getRefused().toString().contains(reason), whole::toString);
    zone.getCreateBuilder().setText(text);
    assertCommitted(edit(node, zone));
    var single = set(node, "www", "ALIAS", "lb.example.net.");
    assertTrue(single.getRefused().toString().contains(reason), single::toString);
  }

  @Test
  void aRollbackFindsThePlanOfADeletedPoolBehindAnAlias() {
    assertCommitted(edit(node, createZone("example.")));
    put(pool("", "eu", 2));
    int serial = set(node, "www", "POOL", "eu").getCommitted().getZones(0).getSerial();
    var zone = ZoneEdit.newBuilder().setOrigin("example.");
    var operations = zone.getOperationsBuilder();
    operations.addOperationsBuilder().setRemoveName("www");
    var alias = operations.addOperationsBuilder().getSetBuilder();
    alias.setOwner("www").setType("ALIAS").addRecords("lb.example.net.");
    assertCommitted(edit(node, zone));
    var _ = node.admin().deletePool(SteeringName.newBuilder().setName("eu").build());
    assertCommitted(edit(node, zone.setRollBackTo(serial)));
    assertEquals(2, checksOfWww());
  }

  /// These nodes have no steering job, so only the edit itself can derive the data.
  @Test
  void aWholeZoneIsSteeredFromItsFirstVersion() {
    put(pool("", "eu", 2));
    var zone = createZone("example.");
    zone.getCreateBuilder().setText(zone.getCreate().getText() + "\nwww 30 POOL eu\n");
    assertCommitted(edit(node, zone));
    assertEquals(2, checksOfWww());
  }

  @Test
  void aReplacedZoneKeepsATargetHealthyUntilItsNewCheckHasAVerdict() {
    put(pool("", "eu", 2));
    var zone = createZone("example.");
    zone.getCreateBuilder().setText(zone.getCreate().getText() + "\nwww 30 POOL eu\n");
    node.state.setVerdicts(_ -> Verdict.UP);
    assertCommitted(edit(node, zone));

    node.state.setVerdicts(_ -> Verdict.PENDING);
    put(pool("", "eu", 2).setCheck(CheckSpec.newBuilder().setUrl("tcp://:8443")));
    var text = zone.getCreate().getText().replace("hostmaster 1 ", "hostmaster 2 ");
    assertCommitted(edit(node, zone.setReplace(ZoneText.newBuilder().setText(text))));

    assertEquals(8443, www().plan().pools().getFirst().check().orElseThrow().port());
    assertEquals(www().plan().checks().keySet(), www().healthy());
  }

  private int checksOfWww() {
    return www().plan().checks().size();
  }

  private SteeredRRset www() {
    try (var zone = node.context.store().lease(ZoneId.ofOrigin("example.")).orElseThrow()) {
      return SteeredRRset.at(zone.get(), DomainName.parse("www.example.")).getFirst();
    }
  }

  @Test
  void aPolicyWhosePoolIsMissingCanBeRepaired() throws Exception {
    var policy = SteeringPolicySpec.newBuilder().setName("shop").addDefaultPools("gone");
    node.set(
        SettingsChanges.setting(Kind.STEERING_POLICY, "shop")
            .setSteering(SteeringSetting.newBuilder().setPolicy(policy))
            .build());
    put(pool("", "eu", 1));
    var request = PutSteeringPolicyRequest.newBuilder().setPolicy(policy.setDefaultPools(0, "eu"));
    assertEquals(policy.build(), node.admin().putSteeringPolicy(request.build()));
  }

  @Test
  void aChangeBasedOnAnOutdatedDefinitionIsRejected() {
    put(pool("", "eu", 1));
    put(pool("", "eu", 2));
    var request =
        PutPoolRequest.newBuilder()
            .setPool(pool("", "eu", 3))
            .setExpected(pool("", "eu", 1))
            .build();
    assertFails(Code.FAILED_PRECONDITION, "another request", () -> node.admin().putPool(request));
    var name = SteeringName.newBuilder().setName("eu").build();
    assertEquals(2, node.admin().getPool(name).getTargetsCount());
  }
}
