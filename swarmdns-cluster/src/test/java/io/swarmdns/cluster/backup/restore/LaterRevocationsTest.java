package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.restore.LaterRevocations.Revocation;
import io.swarmdns.proto.AutoPrimary;
import io.swarmdns.proto.BackupRecipient;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.TsigKey;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests which revocations a restore to an earlier time reports, and how it keeps them.
class LaterRevocationsTest {
  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private static Setting key(String name, String secret, long shownMillis) {
    var key = TsigKey.newBuilder().setSecret(ByteString.copyFromUtf8(secret));
    return setting(Kind.TSIG_KEY, name).setTsigKey(key.setShownMillis(shownMillis)).build();
  }

  private static Grant.Builder update(String key) {
    return Grant.newBuilder().addVerbs(Grant.Verb.UPDATE).addKeys(key);
  }

  private static Setting grant(int number, Grant.Builder grant) {
    return setting(Kind.GRANT, Integer.toString(number)).setGrant(grant).build();
  }

  private static Setting metadata(Map<String, List<String>> values) {
    return MetadataEntries.setting(ZoneId.ofOrigin("example."), values);
  }

  private static Setting recipient(String name) {
    var recipient = BackupRecipient.newBuilder().setRecipient("key of " + name);
    return setting(Kind.BACKUP_RECIPIENT, name).setBackupRecipient(recipient).build();
  }

  private static void assertRevocations(
      List<Setting> restored, List<Setting> newest, List<Setting> kept, String... commands) {
    var revocations = new LaterRevocations(Settings.of(restored), Settings.of(newest));
    assertEquals(List.of(commands), revocations.list().stream().map(Revocation::command).toList());
    assertEquals(List.copyOf(Settings.of(kept).all()), List.copyOf(revocations.applied().all()));
  }

  @Test
  void deletedKeysAndReplacedSecretsAreRevocations() {
    assertRevocations(
        List.of(key("deleted.", "a", 0), key("replaced.", "b", 0), key("shown.", "c", 0)),
        List.of(key("added.", "d", 0), key("replaced.", "e", 0), key("shown.", "c", 1)),
        List.of(key("replaced.", "e", 0), key("shown.", "c", 0)),
        "swarmctl key delete --force deleted.",
        "swarmctl key import --replace NEW-KEY-FILE");
  }

  @Test
  void grantsAreComparedByContent() {
    assertRevocations(
        List.of(grant(1, update("renumbered.")), grant(2, update("revoked."))),
        List.of(grant(2, update("added.")), grant(3, update("renumbered.").setCreatedMillis(5))),
        List.of(grant(1, update("renumbered."))),
        "swarmctl revoke 2");
  }

  @Test
  void aLaterExceptionIsARevocationAndGetsAFreeNumber() {
    var lifted = update("lifted.").setException(true);
    var added = update("a.").addZones("example.").addNames("*.example.").setException(true);
    assertRevocations(
        List.of(grant(1, lifted)),
        List.of(grant(1, added)),
        List.of(grant(1, lifted), grant(2, added)),
        "swarmctl grant --except update example. --key a. --name '*.example.'");
  }

  @Test
  void onlyTransferPermissionsAreRemovedFromMetadata() {
    var networks = MetadataEntries.TRANSFER_NETWORKS;
    var keys = MetadataEntries.TRANSFER_KEYS;
    var path = " /api/v1/servers/localhost/zones/example./metadata/";
    assertRevocations(
        List.of(
            metadata(
                Map.of(networks, List.of("::1", "::2"), keys, List.of("k."), "X-A", List.of("a")))),
        List.of(metadata(Map.of(networks, List.of("::2", "::3")))),
        List.of(metadata(Map.of(networks, List.of("::2"), "X-A", List.of("a")))),
        "HTTP API: PUT" + path + networks + " with the values [::2]",
        "HTTP API: DELETE" + path + keys);
  }

  @Test
  void aReplacedUpdateKeyDoesNotLeaveTheNetworksWithoutAKey() {
    var networks = MetadataEntries.UPDATE_NETWORKS;
    var keys = MetadataEntries.UPDATE_KEYS;
    var newest = List.of(metadata(Map.of(networks, List.of("::/0"), keys, List.of("new."))));
    assertRevocations(
        List.of(metadata(Map.of(networks, List.of("::/0"), keys, List.of("old.")))),
        newest,
        List.of(metadata(Map.of(networks, List.of("::/0"), keys, List.of("revoked.invalid.")))),
        "HTTP API: PUT /api/v1/servers/localhost/zones/example./metadata/"
            + keys
            + " with the values [revoked.invalid.]");
  }

  @Test
  void autoprimariesRecipientsAndSocketRestrictionsAreCovered() {
    var autoPrimary =
        setting(Kind.AUTO_PRIMARY, "192.0.2.1:53 ns.example.")
            .setAutoPrimary(AutoPrimary.getDefaultInstance())
            .build();
    var guarded =
        setting(Kind.SWARM, Settings.SINGLETON)
            .setSwarm(SwarmPolicy.newBuilder().setGuarded(true))
            .build();
    assertRevocations(
        List.of(autoPrimary, recipient("alice")),
        List.of(recipient("bob"), guarded),
        List.of(recipient("bob"), guarded),
        "HTTP API: DELETE /api/v1/servers/localhost/autoprimaries/192.0.2.1:53/ns.example.",
        "swarmctl backup recipients remove alice",
        "swarmctl admin sockets guarded");
  }

  private static Setting view(String name, int position, String... networks) {
    var view = View.newBuilder().setName(name).setPosition(position);
    List.of(networks).forEach(network -> view.addClientsBuilder().setNetwork(network));
    return setting(Kind.VIEW, name).setView(view).build();
  }

  @Test
  void aNewViewInterceptsTheClientsThatLostTheirView() {
    assertRevocations(
        List.of(
            view("deleted", 1, "1.0.0.0/8"),
            view("moved", 2, "2.0.0.0/8"),
            view("same", 3, "3.0.0.0/8")),
        List.of(
            view("same", 1, "3.0.0.0/8"),
            view("added", 2, "2.1.0.0/16"),
            view("moved", 3, "2.0.0.0/8")),
        List.of(
            view("revoked-1", 1, "2.1.0.0/16", "1.0.0.0/8"),
            view("deleted", 2, "1.0.0.0/8"),
            view("moved", 3, "2.0.0.0/8"),
            view("same", 4, "3.0.0.0/8")),
        "swarmctl view set deleted --not-from any",
        "swarmctl view set moved --from NETWORK");
  }

  @Test
  void aLaterRecipientIsNotAddedWhileAnotherRemains() {
    assertRevocations(
        List.of(recipient("alice"), recipient("bob")),
        List.of(recipient("bob"), recipient("eve")),
        List.of(recipient("bob")),
        "swarmctl backup recipients remove alice");
  }

  @Test
  void aLaterBanOfHmacMd5IsARevocation() {
    var policy = setting(Kind.SWARM, Settings.SINGLETON);
    var denied = List.of(policy.setSwarm(SwarmPolicy.getDefaultInstance()).build());
    assertRevocations(
        List.of(policy.setSwarm(SwarmPolicy.newBuilder().setHmacMd5Allowed(true)).build()),
        denied,
        denied,
        "swarmctl key hmac-md5 deny");
  }
}
