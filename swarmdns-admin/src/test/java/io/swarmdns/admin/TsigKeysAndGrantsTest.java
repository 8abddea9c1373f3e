package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.PutKeysReply.Outcome;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import io.swarmdns.proto.RemoveGrantsRequest;
import io.swarmdns.proto.RightDecision;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the management of TSIG keys and grants, and the explanations of ACL decisions.
class TsigKeysAndGrantsTest {
  private static final ByteString SECRET = ByteString.copyFromUtf8("0123456789abcdef");

  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static NewKey.Builder key(String name) {
    return NewKey.newBuilder().setName(name);
  }

  private List<Outcome> put(PutKeysRequest.Builder request, NewKey.Builder... keys) {
    for (var key : keys) {
      request.addKeys(key);
    }
    return node.admin().putKeys(request.build()).getOutcomesList();
  }

  private Outcome put(NewKey.Builder key) {
    return put(PutKeysRequest.newBuilder(), key).getFirst();
  }

  private static KeyRequest.Builder named(String name) {
    return KeyRequest.newBuilder().setName(name);
  }

  private GrantInfo grant(Grant.Builder grant) {
    return node.admin().addGrant(grant.build());
  }

  private static Grant.Builder transfer() {
    return Grant.newBuilder().addVerbs(Verb.TRANSFER);
  }

  private RightDecision decide(String zone, String address, String key) {
    return node.admin()
        .decideRight(
            RightRequest.newBuilder()
                .setVerb(Verb.TRANSFER)
                .setZone(zone)
                .setAddress(address)
                .setKey(key)
                .build());
  }

  private boolean isAudited(String sentence) {
    return node.admin().getAudit(AuditRequest.getDefaultInstance()).getEntriesList().stream()
        .anyMatch(entry -> entry.getSettingsList().contains(sentence));
  }

  @Test
  void aKeyIsCreatedShownAndDeleted() {
    var made = put(key("Transfer.Example.org")).getKey();
    assertEquals("transfer.example.org.", made.getName());
    assertEquals("hmac-sha256", made.getAlgorithm());
    assertEquals(32, made.getSecret().size());
    assertEquals(64, put(key("b").setAlgorithm("HMAC-SHA512.")).getKey().getSecret().size());

    var listed = node.admin().listKeys(ListKeysRequest.getDefaultInstance()).getKeysList();
    assertEquals(
        List.of("b.", "transfer.example.org."), listed.stream().map(k -> k.getName()).toList());
    assertTrue(listed.stream().allMatch(each -> each.getSecret().isEmpty()));

    assertTrue(!isAudited("TSIG key transfer.example.org.: its secret was shown"));
    var shown = node.admin().showKey(named("transfer.example.org").build());
    assertEquals(made.getSecret(), shown.getSecret());
    assertTrue(isAudited("TSIG key transfer.example.org.: its secret was shown"));

    node.admin().deleteKey(named("transfer.example.org").build());
    assertFails(
        Status.Code.NOT_FOUND,
        "TSIG key transfer.example.org. not found",
        () -> node.admin().showKey(named("transfer.example.org").build()));
  }

  @Test
  void importedKeysAreReplacedOnlyOnRequest() {
    var ours = key("a").setSecret(SECRET);
    var another = key("a").setSecret(SECRET.concat(SECRET));
    var outcomes =
        put(
            PutKeysRequest.newBuilder(),
            ours,
            ours,
            another,
            key("old").setAlgorithm("hmac-md5").setSecret(SECRET),
            key("no..name").setSecret(SECRET),
            key("."),
            key("b").setSecret(SECRET));
    assertEquals(
        List.of(
            "",
            "",
            "a different TSIG key with this name already exists",
            "TSIG algorithm hmac-md5 is not supported",
            "invalid TSIG key name",
            "a TSIG key needs a name",
            ""),
        outcomes.stream()
            .map(each -> each.getRefused().replaceAll("(; |: |, such).*", ""))
            .toList());
    assertEquals(2, node.state.settings().all(Kind.TSIG_KEY).size());

    assertEquals("", put(ours).getRefused(), "importing an identical key again succeeds");
    assertTrue(put(another).getRefused().contains("alongside the old one"));
    assertEquals(SECRET, node.admin().showKey(named("a").build()).getSecret());

    assertEquals(
        "", put(PutKeysRequest.newBuilder().setReplace(true), another).getFirst().getRefused());
    assertEquals(32, node.admin().showKey(named("a").build()).getSecret().size());
    assertTrue(isAudited("TSIG key a. replaced"));
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "contains 0 TSIG keys",
        () -> put(PutKeysRequest.newBuilder()));
  }

  @Test
  void aKeyInUseIsDeletedOnlyByForce() throws Exception {
    put(key("a"));
    grant(transfer().addKeys("a"));
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SECONDARY, "192.0.2.53:53"))
            .setSecondary(Secondary.newBuilder().setKey("a."))
            .build());
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_SOURCE, "example.org."))
            .setPrimarySource(PrimarySource.newBuilder().setKey("a."))
            .build());

    var uses = "a. is still used by grant 1, secondary 192.0.2.53:53, zone example.org.";
    assertFails(
        Status.Code.FAILED_PRECONDITION, uses, () -> node.admin().deleteKey(named("a").build()));
    node.admin().deleteKey(named("a").setForce(true).build());
    assertFails(
        Status.Code.NOT_FOUND,
        "TSIG key a. not found",
        () -> decide("example.org", "192.0.2.7", "a"));
  }

  @Test
  void grantsAreNumberedListedAndRemoved() {
    put(key("old"));
    put(key("new"));
    var made =
        grant(
            transfer()
                .addKeys("OLD")
                .addKeys("new.")
                .addNetworks("192.0.2.7")
                .addZones("Example.org"));
    assertEquals(1, made.getNumber());
    assertEquals(
        transfer()
            .addKeys("new.")
            .addKeys("old.")
            .addNetworks("192.0.2.7/32")
            .addZones("example.org.")
            .setCreatedMillis(made.getGrant().getCreatedMillis())
            .build(),
        made.getGrant());
    assertEquals(
        "zone example.org. does not exist yet, nor does any zone below it", made.getAdvice());
    assertEquals(
        made.getNumber(),
        grant(made.getGrant().toBuilder()).getNumber(),
        "an identical grant keeps its number");
    IntStream.rangeClosed(2, 11).forEach(i -> grant(transfer().addNetworks("10.0." + i + ".0/24")));

    node.admin()
        .removeGrants(RemoveGrantsRequest.newBuilder().addNumbers(2).addNumbers(10).build());

    var listed = node.admin().listGrants(ListGrantsRequest.getDefaultInstance()).getGrantsList();
    assertEquals(
        List.of(1, 3, 4, 5, 6, 7, 8, 9, 11), listed.stream().map(GrantInfo::getNumber).toList());
    assertFails(
        Status.Code.NOT_FOUND,
        "grant 2 not found;",
        () ->
            node.admin()
                .removeGrants(
                    RemoveGrantsRequest.newBuilder().addNumbers(1).addNumbers(2).build()));
    assertEquals(
        9, node.state.settings().all(Kind.GRANT).size(), "a failed request revokes no grant");
    assertTrue(isAudited("grant 10 revoked: transfer; all zones; networks 10.0.10.0/24"));
  }

  @Test
  void invalidGrantsAreRejected() throws Exception {
    var invalid = Status.Code.INVALID_ARGUMENT;
    assertFails(invalid, "specify the operation to grant", () -> grant(Grant.newBuilder()));
    assertFails(invalid, "write 192.0.2.0/24", () -> grant(transfer().addNetworks("192.0.2.7/24")));
    assertFails(
        invalid, "is not a valid network", () -> grant(transfer().addNetworks("localhost")));
    assertFails(invalid, "is not a valid zone name", () -> grant(transfer().addZones("a..b.c")));
    assertFails(
        Status.Code.NOT_FOUND, "TSIG key k. not found", () -> grant(transfer().addKeys("k")));
    assertTrue(
        grant(Grant.newBuilder().addVerbs(Verb.UPDATE)).getAdvice().contains("from anybody"));
  }

  @Test
  void anAclTestExplainsItsDecision() {
    AdminRequests.assertCommitted(
        AdminRequests.edit(node, AdminRequests.createZone("example.org")));
    put(key("k"));
    var nothing = decide("example.org", "192.0.2.7", "k");
    assertEquals(
        RightDecision.newBuilder()
            .setWhy("no grant allows 192.0.2.7 with key k. to transfer example.org.")
            .build(),
        nothing);
    assertEquals("", grant(transfer().addKeys("k").addZones("org")).getAdvice());

    assertTrue(decide("example.org", "192.0.2.7", "k").getAllowed());
    var unsigned = decide("example.org", "192.0.2.7", "");
    assertEquals(
        List.of("grant 1 applies only to requests signed with TSIG key k."),
        List.copyOf(unsigned.getAlmostList()));
    assertTrue(
        decide("a.org", "::1", "k").getWhy().endsWith("a.org., but the zone does not exist"));
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "is not a valid IP address",
        () -> decide("example.org", "192.0.2", "k"));
  }

  @Test
  void aPrimaryServerMaySendNotifyWithoutAGrant() throws Exception {
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_SOURCE, "example.org."))
            .setPrimarySource(PrimarySource.newBuilder().addAddresses("192.0.2.1:53"))
            .build());
    var request = RightRequest.newBuilder().setVerb(Verb.NOTIFY).setZone("example.org");

    var primary = node.admin().decideRight(request.setAddress("192.0.2.1").build());
    assertTrue(primary.getAllowed());
    assertEquals("the sender is a primary server of example.org.", primary.getWhy());
    assertFalse(node.admin().decideRight(request.setAddress("192.0.2.2").build()).getAllowed());
  }
}
