package io.swarmdns.admin.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.GetSocketsRequest;
import io.swarmdns.proto.ListAdminsRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.raft.log.LogMember;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which admin calls are allowed on a backup node, or when forwarded by a backup node.
class NodeRoleInterceptorTest {
  private static final String ZONE =
      "@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns\nns 300 A 192.0.2.1\n";

  @TempDir Path first;
  @TempDir Path second;
  private TestNode primary;
  private TestNode backup;

  @BeforeEach
  void start() throws Exception {
    primary = new TestNode(first);
    backup = new TestNode("n2", second, primary);
    backup.enrol("n2", Role.BACKUP, true);
    primary.log.members(
        new LogMember("n1.1", "127.0.0.1", 3, LogMember.Vote.VOTER),
        new LogMember("n2.1", "127.0.0.1", 4, LogMember.Vote.VOTER));
    guard(true);
  }

  @AfterEach
  void stop() {
    backup.close();
    primary.close();
  }

  /// Only a cluster of an earlier release can be open, so this writes the setting itself.
  private void guard(boolean guarded) throws InterruptedException {
    primary
        .context
        .settings()
        .change("test", now -> SettingsChanges.policy(now, policy -> policy.setGuarded(guarded)));
  }

  private static void assertDenied(Runnable call) {
    var failure = assertThrows(StatusRuntimeException.class, call::run);
    assertEquals(Status.Code.PERMISSION_DENIED, failure.getStatus().getCode());
    assertEquals(
        "n2 is a backup node and may change only its own state in this"
            + " cluster: use an administrator's identity to send the request"
            + " to a primary node, such as n1 at 192.0.2.1:5301",
        failure.getStatus().getDescription());
  }

  private EditRequest creation(String origin, int group) {
    return EditRequest.newBuilder()
        .setChangeset(
            Changeset.newBuilder()
                .setRequestId(primary.requestId())
                .addZones(
                    ZoneEdit.newBuilder()
                        .setOrigin(origin)
                        .setGroup(group)
                        .setCreate(ZoneText.newBuilder().setText(ZONE))))
        .build();
  }

  private static NodeRequest node(String name) {
    return NodeRequest.newBuilder().setNode(name).build();
  }

  private static CreateTokenRequest token() {
    return CreateTokenRequest.getDefaultInstance();
  }

  @Test
  void theSocketOfABackupNodeAllowsReads() {
    assertTrue(primary.admin().edit(creation("example.org", 0)).next().hasCommitted());
    var there = backup.admin();
    assertEquals("n2", there.getStatus(StatusRequest.getDefaultInstance()).getAskedNode());
    assertEquals(1, there.listZones(ListZonesRequest.getDefaultInstance()).getZonesCount());
    assertTrue(
        there.exportZone(ExportRequest.newBuilder().setOrigin("example.org").build()).hasNext());
    there.listAdmins(ListAdminsRequest.getDefaultInstance());
    there.getBackups(BackupsRequest.getDefaultInstance());
    assertTrue(there.getSockets(GetSocketsRequest.getDefaultInstance()).getGuarded());
  }

  @Test
  void theSocketOfABackupNodeChangesOnlyThatNode() {
    var there = backup.admin();
    assertDenied(() -> there.edit(creation("example.org", 0)).next());
    assertDenied(() -> there.createToken(token()));
    assertDenied(() -> there.setSockets(Sockets.getDefaultInstance()));
    assertDenied(() -> there.exportSavedZone(SavedZoneRequest.getDefaultInstance()).next());
    assertDenied(() -> there.drainNode(node("n1")));
    assertDenied(() -> there.removeNode(node("n2")));
    var _ = there.drainNode(node("n2"));
    assertTrue(primary.enrolled("n2").getDraining());
    var _ = there.undrainNode(node("n2"));
    assertFalse(primary.enrolled("n2").getDraining());
  }

  @Test
  void anAdministratorMakesChangesOnlyAtAPrimaryNode() throws Exception {
    var enrolment = ClusterCa.newEnrolment();
    primary.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.ADMIN, "olga"))
            .setAdmin(
                AdminPolicy.newBuilder()
                    .setLevel(Level.OWNER)
                    .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(enrolment))))
            .build());
    backup.caller = backup.admin("olga", enrolment);
    primary.caller = backup.caller;
    assertDenied(() -> backup.admin().edit(creation("example.org", 0)).next());
    assertDenied(() -> backup.admin().drainNode(node("n2")));
    backup.admin().listZones(ListZonesRequest.getDefaultInstance());
    assertTrue(primary.admin().edit(creation("example.org", 0)).next().hasCommitted());
  }

  /// Anyone with a backup node's certificate could claim to forward a call from any caller.
  @Test
  void callsForwardedByABackupNodeAreReadOnly() throws Exception {
    var _ = primary.hold(1);
    assertTrue(primary.admin().edit(creation("example.org", 1)).next().hasCommitted());
    var request = ZoneRequest.newBuilder().setOrigin("example.org").build();
    assertEquals(1, backup.admin().getZone(request).getGroup());

    var asBackup = AdminGrpc.newBlockingStub(backup.forwardingTo(primary, 1));
    assertEquals(1, asBackup.getZone(request).getGroup());
    assertDenied(() -> asBackup.edit(creation("www.example.org", 1)).next());
    guard(false);
    assertTrue(asBackup.edit(creation("www.example.org", 1)).next().hasCommitted());
  }

  @Test
  void inAnOpenClusterEverySocketHasOwnerAccess() throws InterruptedException {
    guard(false);
    assertFalse(primary.state.settings().isGuarded());
    assertFalse(backup.admin().createToken(token()).getToken().isEmpty());
    assertEquals(
        "every user of any node's admin socket is an owner",
        primary.admin().getAudit(AuditRequest.getDefaultInstance()).getEntriesList().stream()
            .flatMap((AuditEntry entry) -> entry.getSettingsList().stream())
            .filter(change -> change.contains("socket"))
            .findFirst()
            .orElseThrow());
  }

  /// After all primary nodes are lost, the cluster can be managed only through the remaining voter.
  @Test
  void aSoleVoterAcceptsEveryCall() {
    primary.log.members(new LogMember("n2.1", "127.0.0.1", 4, LogMember.Vote.VOTER));
    assertTrue(backup.admin().edit(creation("example.org", 0)).next().hasCommitted());
  }
}
