package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.Revocation;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.testkit.time.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // initialized by start()
class InvitationsTest {

  private static final String ENROLMENT = "0a".repeat(16);

  private TestNode node;
  private ApiKeys keys;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    keys = new ApiKeys(node.context.settings(), node.context.random(), node.context.clock());
    node.set(
        SettingsChanges.setting(Kind.FEATURE_LEVEL, Settings.SINGLETON)
            .setFeatureLevel(FeatureLevel.CURRENT)
            .build());
    var alice =
        AdminPolicy.newBuilder()
            .setLevel(Level.OWNER)
            .setEnrolment(ByteString.copyFrom(HexFormat.of().parseHex(ENROLMENT)));
    node.set(SettingsChanges.setting(Kind.ADMIN, "alice").setAdmin(alice).build());
    node.caller = node.admin("alice", ENROLMENT);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private ApiKey.Builder wanted(int days) {
    return ApiKey.newBuilder()
        .setPurpose(ApiKey.Purpose.LINK)
        .setName("Kim")
        .setLevel(Level.EDITOR)
        .addZones("example.org")
        .setExpiresMillis(node.context.clock().millis() + Duration.ofDays(days).toMillis());
  }

  private ApiKey invite(ApiKey.Builder wanted) {
    return keys.find(node.admin().createApiKey(wanted.build()).getSecret()).orElseThrow();
  }

  private Status.Code rejection(ApiKey.Builder wanted) {
    return assertThrows(StatusRuntimeException.class, () -> invite(wanted)).getStatus().getCode();
  }

  @Test
  void anInvitationStartsOneSessionWithTheChosenAccess() throws Exception {
    var wanted = wanted(30);
    var link = invite(wanted);

    var session = keys.signIn(link).getKey();

    assertEquals("Kim (invited)", ApiKeys.author(session));
    assertEquals(Level.EDITOR, session.getLevel());
    assertEquals(List.of("example.org."), session.getZonesList());
    assertEquals(wanted.getExpiresMillis(), session.getExpiresMillis());
    assertThrows(StatusRuntimeException.class, () -> keys.signIn(link));
    var caller = Context.current().withValue(Caller.KEY, new Caller.KeyHolder(session.getName()));
    assertEquals(
        new HistoryAccess(session.getCreatedMillis(), ZoneScope.of(session.getZonesList(), false)),
        caller.call(() -> HistoryAccess.ofCaller(node.state.settings())));
  }

  @Test
  void theLinkExpiresAfterThreeDaysOrWithTheAccess() {
    var brief = invite(wanted(1));
    var lasting = invite(wanted(30));

    node.clockAheadMillis.set(Duration.ofDays(2).toMillis());
    assertTrue(keys.isExpiredOrRevoked(brief));
    assertFalse(keys.isExpiredOrRevoked(lasting));
    node.clockAheadMillis.set(Duration.ofDays(4).toMillis());
    assertTrue(keys.isExpiredOrRevoked(lasting));
  }

  @Test
  void revokingTheInviterEndsInvitationsMadeInTheInvitersSession() throws Exception {
    var inviter = keys.signIn(((Caller.Certified) node.caller).subject()).getKey();
    node.caller = new Caller.KeyHolder(inviter.getName());
    var link = invite(wanted(30));
    var session = keys.signIn(invite(wanted(30))).getKey();

    node.set(
        SettingsChanges.setting(Kind.REVOCATION, ENROLMENT)
            .setRevocation(Revocation.getDefaultInstance())
            .build());

    assertTrue(keys.isExpiredOrRevoked(link));
    assertTrue(keys.isExpiredOrRevoked(session));
  }

  @Test
  void revokingAnAdministratorEndsTheirSignInLink() throws Exception {
    var actor = new Actor("alice", Level.OWNER, ZoneScope.ALL, "");
    var caller = Context.current().withValue(Caller.KEY, node.caller);
    var url = caller.call(() -> keys.createLink(actor, Optional.of("https://a.test"))).getUrl();
    var link = keys.find(url.substring(url.lastIndexOf('/') + 1)).orElseThrow();
    assertFalse(keys.isExpiredOrRevoked(link));

    node.set(
        SettingsChanges.setting(Kind.REVOCATION, ENROLMENT)
            .setRevocation(Revocation.getDefaultInstance())
            .build());

    assertTrue(keys.isExpiredOrRevoked(link));
  }

  @Test
  void revokingAnApiKeyEndsOnlyItsOwnInvitations() throws Exception {
    var other = invite(wanted(30));
    var _ =
        node.admin()
            .createApiKey(ApiKey.newBuilder().setName("panel").setLevel(Level.OWNER).build());
    node.caller = new Caller.KeyHolder("panel");
    var link = node.admin().createApiKey(wanted(30).build());
    var session = keys.signIn(invite(wanted(30)));
    keys.revoke("alice", "panel");
    assertEquals(Optional.empty(), keys.find(link.getSecret()));
    assertEquals(Optional.empty(), keys.find(session.getSecret()));
    assertEquals(
        List.of(other.getName()), keys.list().getKeysList().stream().map(ApiKey::getName).toList());
  }

  @Test
  void onlyOwnersInviteAndOnlyForALimitedTime() throws Exception {
    for (var wanted :
        List.of(
            wanted(400),
            wanted(-1),
            wanted(1).clearExpiresMillis(),
            wanted(1).setName("Kim\nalice"),
            wanted(1).setLevel(Level.OWNER),
            wanted(1).addTypes("TXT"))) {
      assertEquals(Status.Code.INVALID_ARGUMENT, rejection(wanted), wanted::toString);
    }
    node.caller = new Caller.KeyHolder(keys.signIn(invite(wanted(1))).getKey().getName());
    assertEquals(Status.Code.PERMISSION_DENIED, rejection(wanted(1)));
  }

  @Test
  void invitingAndRevokingAreAuditedWithTheOwnersName() throws Exception {
    keys.revoke("alice", invite(wanted(30)).getName());

    for (var text :
        List.of(
            "link for Kim (invited) created: editor of example.org. until",
            "link of Kim (invited) removed")) {
      Poll.until(
          "the audit log has: " + text,
          () ->
              node.admin()
                  .getAudit(AuditRequest.newBuilder().setAuthor("alice").build())
                  .toString()
                  .contains(text));
    }
  }
}
