package io.swarmdns.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.access.TokenEnrolment;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.CreateAdminReply;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ListAdminsRequest;
import io.swarmdns.proto.ListTokensRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.RevokeAdminRequest;
import io.swarmdns.proto.RevokeTokenRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests permissions, administrators, join tokens, and the draining and removal of nodes.
class AccessAndMembershipTest {
  private static final String ZONE =
      "@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns\nns 300 A 192.0.2.1\n";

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

  private static void assertFails(Status.Code code, String part, Runnable call) {
    var failure = assertThrows(StatusRuntimeException.class, call::run);
    assertEquals(code, failure.getStatus().getCode(), failure.toString());
    assertTrue(String.valueOf(failure.getMessage()).contains(part), failure.toString());
  }

  private CreateAdminReply createAdmin(String name, Level level, String... zones) {
    return node.admin()
        .createAdmin(
            CreateAdminRequest.newBuilder()
                .setName(name)
                .setLevel(level)
                .addAllZones(List.of(zones))
                .setSigningRequest(ByteString.copyFrom(Pkcs10Request.of(Pkcs10Request.newKeys())))
                .build());
  }

  /// Returns the caller that the certificate in the reply identifies.
  private static Caller caller(CreateAdminReply reply) throws Exception {
    var certificate =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(reply.getCertificateChain(0).toByteArray()));
    return new Caller.Certified(CertifiedSubject.of(certificate));
  }

  private EditRequest creation(String origin) {
    return EditRequest.newBuilder()
        .setChangeset(
            Changeset.newBuilder()
                .setRequestId(node.requestId())
                .addZones(
                    ZoneEdit.newBuilder()
                        .setOrigin(origin)
                        .setCreate(ZoneText.newBuilder().setText(ZONE))))
        .build();
  }

  @Test
  void administratorsAreLimitedByTheirLevel() throws Exception {
    var reader = caller(createAdmin("rita", Level.READER));
    var editor = caller(createAdmin("edith", Level.EDITOR, "example.org"));
    var owner = caller(createAdmin("olga", Level.OWNER));
    assertEquals(
        3, node.admin().listAdmins(ListAdminsRequest.getDefaultInstance()).getAdminsCount());

    node.caller = reader;
    node.admin().listZones(ListZonesRequest.getDefaultInstance());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "rita has the level reader",
        () -> node.admin().edit(creation("a.example.org")).next());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "requires the level owner",
        () -> node.admin().createToken(CreateTokenRequest.getDefaultInstance()));
    assertTrue(node.plan(node.header("example.org"), ZONE).getFirst().hasSummary());

    node.caller = editor;
    assertTrue(node.admin().edit(creation("a.example.org")).next().hasCommitted());
    assertEquals(
        Refused.Kind.NOT_ALLOWED,
        node.admin().edit(creation("example.com")).next().getRefused().getKind());
    assertEquals(
        "edith",
        node.admin().listZones(ListZonesRequest.getDefaultInstance()).getZones(0).getChangedBy());
    var elsewhere =
        assertThrows(
            StatusRuntimeException.class, () -> node.importText(node.header("example.com"), ZONE));
    assertEquals(Status.Code.PERMISSION_DENIED, elsewhere.getStatus().getCode());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "edith",
        () -> node.admin().drainNode(NodeRequest.newBuilder().setNode("n1").build()));

    node.caller = owner;
    assertTrue(node.admin().edit(creation("example.com")).next().hasCommitted());
    node.admin().createToken(CreateTokenRequest.getDefaultInstance());
  }

  private List<AuditEntry> audit(AuditRequest.Builder request) {
    return node.admin().getAudit(request.build()).getEntriesList();
  }

  @Test
  void theAuditLogRecordsAuthorsAndChanges() throws Exception {
    createAdmin("alice", Level.OWNER);
    node.caller = caller(createAdmin("edith", Level.EDITOR));
    assertTrue(node.admin().edit(creation("example.org")).next().hasCommitted());
    node.caller = TestNode.OWNER;
    node.admin().revokeAdmin(RevokeAdminRequest.newBuilder().setName("edith").build());
    node.caller = caller(createAdmin("edith", Level.EDITOR));
    assertTrue(node.admin().edit(creation("example.net")).next().hasCommitted());

    var all = audit(AuditRequest.newBuilder());
    assertEquals(
        // Two different administrators were named edith.
        List.of("edith#2", "local", "local", "edith"),
        all.stream().map(AuditEntry::getAuthor).limit(4).toList());
    assertEquals(List.of("administrator edith revoked"), List.copyOf(all.get(2).getSettingsList()));
    assertEquals("example.net.", all.getFirst().getZones(0).getOrigin());
    assertTrue(all.getFirst().getZones(0).getCreated());

    var ofZone = AuditRequest.newBuilder().setOrigin("EXAMPLE.org");
    assertEquals(List.of(all.get(3)), audit(ofZone));
    assertEquals(List.of(all.get(3)), audit(AuditRequest.newBuilder().setAuthor("edith")));
    var tomorrow = System.currentTimeMillis() + 86_400_000;
    assertEquals(List.of(), audit(AuditRequest.newBuilder().setFromMillis(tomorrow)));
    assertEquals(2, audit(AuditRequest.newBuilder().setLimit(2)).size());
  }

  @Test
  void theLastOwnerIsRevokedOnlyByForce() {
    createAdmin("olga", Level.OWNER);
    createAdmin("otto", Level.OWNER);
    createAdmin("edith", Level.EDITOR);
    node.admin().revokeAdmin(RevokeAdminRequest.newBuilder().setName("otto").build());
    var last = RevokeAdminRequest.newBuilder().setName("olga");
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "cannot revoke olga, the last administrator with the level owner",
        () -> node.admin().revokeAdmin(last.build()));
    node.admin().revokeAdmin(last.setForce(true).build());
  }

  @Test
  void revokedAndUnknownCallersAreDenied() throws Exception {
    var editor = (Caller.Certified) caller(createAdmin("edith", Level.EDITOR));
    node.admin().revokeAdmin(RevokeAdminRequest.newBuilder().setName("edith").build());
    assertTrue(node.state.settings().isRevoked(editor.subject().enrolment()));
    assertFails(
        Status.Code.NOT_FOUND,
        "administrator edith not found; see swarmctl admin list. If the person was invited",
        () -> node.admin().revokeAdmin(RevokeAdminRequest.newBuilder().setName("edith").build()));
    // A new administrator with the same name does not make the old certificate valid again.
    createAdmin("edith", Level.OWNER);
    node.caller = editor;
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "the certificate of administrator edith is unknown or was revoked",
        () -> node.admin().listZones(ListZonesRequest.getDefaultInstance()));
    node.caller = new Caller.Anonymous();
    assertFails(
        Status.Code.UNAUTHENTICATED,
        "certificate",
        () -> node.admin().getStatus(StatusRequest.getDefaultInstance()));
    node.caller = node.node("n2");
    node.admin().getStatus(StatusRequest.getDefaultInstance());
    assertFails(
        Status.Code.PERMISSION_DENIED,
        "a node certificate cannot be used",
        () -> node.admin().listZones(ListZonesRequest.getDefaultInstance()));
  }

  @Test
  void invalidAdministratorsAreRejected() {
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "is not a valid name",
        () -> createAdmin("A B", Level.READER));
    assertFails(
        Status.Code.INVALID_ARGUMENT, "another name", () -> createAdmin("local", Level.READER));
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "only administrators with the level editor can be restricted to zones",
        () -> createAdmin("a", Level.OWNER, "example."));
    assertFails(
        Status.Code.INVALID_ARGUMENT, "level", () -> createAdmin("a", Level.LEVEL_UNSPECIFIED));
    assertFails(
        Status.Code.INVALID_ARGUMENT,
        "certificate",
        () ->
            node.admin()
                .createAdmin(
                    CreateAdminRequest.newBuilder()
                        .setName("a")
                        .setLevel(Level.READER)
                        .setSigningRequest(ByteString.copyFromUtf8("rubbish"))
                        .build()));
    createAdmin("a", Level.READER);
    assertFails(
        Status.Code.ALREADY_EXISTS,
        "revoke that administrator first",
        () -> createAdmin("a", Level.READER));
    node.hasIssuerKey = false;
    node.setGossipState("n1", Role.PRIMARY, true);
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "send the request to a primary node",
        () -> createAdmin("b", Level.READER));
  }

  private EnrolmentHandler.Verdict join(JoinToken token, String name, String enrolment) {
    return node.service.enrolment().redeemToken(token.secretHash(), name, enrolment);
  }

  private void assertJoinRefused(
      EnrolmentHandler.Refusal reason, JoinToken token, String name, String enrolment) {
    assertEquals(new EnrolmentHandler.Refused(reason), join(token, name, enrolment));
  }

  private JoinToken token(CreateTokenRequest.Builder request) throws Exception {
    return JoinToken.parse(node.admin().createToken(request.build()).getToken());
  }

  @Test
  void aTokenAdmitsOneNode() throws Exception {
    var token = token(CreateTokenRequest.newBuilder().setRole(Role.BACKUP));
    assertEquals(List.of(new HostPort("192.0.2.1", 5301)), token.addresses());
    assertEquals(
        ByteString.copyFrom(ClusterId.fingerprint(node.authority.root())),
        ByteString.copyFrom(token.fingerprint()));
    var enrolment = ClusterCa.newEnrolment();
    var granted =
        new EnrolmentHandler.Granted(Role.BACKUP, List.of(new HostPort("192.0.2.1", 5302)), 0);
    assertEquals(granted, join(token, "n2", enrolment));
    assertEquals(Role.BACKUP, node.enrolled("n2").getRole());
    // The node retries, as it would after a lost reply.
    assertEquals(granted, join(token, "n2", enrolment));
    assertJoinRefused(EnrolmentHandler.Refusal.USED_TOKEN, token, "n3", ClusterCa.newEnrolment());
    assertJoinRefused(EnrolmentHandler.Refusal.USED_TOKEN, token, "n2", ClusterCa.newEnrolment());

    var info = node.admin().listTokens(ListTokensRequest.getDefaultInstance()).getTokens(0);
    assertEquals("n2", info.getUsedByNode());
    assertEquals("local", info.getCreatedBy());

    // A removed node cannot rejoin with its old token or its old key.
    node.admin().removeNode(NodeRequest.newBuilder().setNode("n2").build());
    assertJoinRefused(EnrolmentHandler.Refusal.USED_TOKEN, token, "n2", enrolment);
    assertJoinRefused(
        EnrolmentHandler.Refusal.REVOKED_KEY,
        token(CreateTokenRequest.newBuilder()),
        "n2",
        enrolment);

    // Another machine may reuse the name. The verdict reports that it has one predecessor.
    var again = token(CreateTokenRequest.newBuilder().setRole(Role.BACKUP));
    var other = ClusterCa.newEnrolment();
    var second =
        new EnrolmentHandler.Granted(Role.BACKUP, List.of(new HostPort("192.0.2.1", 5302)), 1);
    assertEquals(second, join(again, "n2", other));
    assertEquals(second, join(again, "n2", other));
  }

  @Test
  void aTokenAdmitsOneOfManyConcurrentNodes() throws Exception {
    var token = token(CreateTokenRequest.newBuilder());
    var verdicts =
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(i -> join(token, "m" + i, ClusterCa.newEnrolment()))
            .toList();
    assertEquals(
        1,
        verdicts.stream().filter(EnrolmentHandler.Granted.class::isInstance).count(),
        verdicts.toString());
  }

  @Test
  void invalidTokensAreRejectedWithTheReason() throws Exception {
    var enrolment = ClusterCa.newEnrolment();
    var forged =
        JoinToken.create(new byte[32], List.of(new HostPort("192.0.2.1", 1)), new SecureRandom());
    assertJoinRefused(EnrolmentHandler.Refusal.UNKNOWN_TOKEN, forged, "n2", enrolment);
    var named = token(CreateTokenRequest.newBuilder().setNode("n7"));
    assertJoinRefused(EnrolmentHandler.Refusal.OTHER_NAME, named, "n2", enrolment);
    var any = token(CreateTokenRequest.newBuilder().setValidSeconds(60));
    assertJoinRefused(EnrolmentHandler.Refusal.NAME_TAKEN, any, "n1", enrolment);
    node.log.leader(false);
    assertJoinRefused(EnrolmentHandler.Refusal.NO_QUORUM, any, "n2", enrolment);
    node.log.leader(true);
    node.clockAheadMillis.set(61_000);
    assertJoinRefused(EnrolmentHandler.Refusal.EXPIRED_TOKEN, any, "n2", enrolment);
    node.clockAheadMillis.set(0);
    var id = TokenEnrolment.id(any.secretHash());
    node.admin().revokeToken(RevokeTokenRequest.newBuilder().setId(id).build());
    assertJoinRefused(EnrolmentHandler.Refusal.UNKNOWN_TOKEN, any, "n2", enrolment);
    assertFails(
        Status.Code.NOT_FOUND,
        "join token " + id + " not found",
        () -> node.admin().revokeToken(RevokeTokenRequest.newBuilder().setId(id).build()));
    assertInstanceOf(EnrolmentHandler.Granted.class, join(named, "n7", enrolment));
  }

  @Test
  void tokenCreationChecksItsPreconditions() throws Exception {
    assertFails(Status.Code.INVALID_ARGUMENT, "one week", () -> createTokenForOverAWeek());
    assertFails(
        Status.Code.ALREADY_EXISTS,
        "n1",
        () -> node.admin().createToken(CreateTokenRequest.newBuilder().setNode("n1").build()));
    node.setGossipState("n1", Role.PRIMARY, false);
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "no running primary node",
        () -> node.admin().createToken(CreateTokenRequest.getDefaultInstance()));
    node.setGossipState("n1", Role.PRIMARY, true);
    node.log.leader(false);
    assertFails(
        Status.Code.UNAVAILABLE,
        "no edits can be made",
        () -> node.admin().createToken(CreateTokenRequest.getDefaultInstance()));
  }

  private void createTokenForOverAWeek() {
    node.admin().createToken(CreateTokenRequest.newBuilder().setValidSeconds(604_801).build());
  }

  private static NodeRequest of(String name) {
    return NodeRequest.newBuilder().setNode(name).build();
  }

  private static NodeRequest forced(String name) {
    return NodeRequest.newBuilder().setNode(name).setForce(true).build();
  }

  @Test
  void aNodeIsDrainedUnlessItIsTheLastPrimary() throws Exception {
    assertFails(
        Status.Code.FAILED_PRECONDITION, "last primary", () -> node.admin().drainNode(of("n1")));
    assertFails(Status.Code.NOT_FOUND, "node n9 not found", () -> node.admin().drainNode(of("n9")));
    node.enrol("n2", Role.PRIMARY, true);
    node.admin().drainNode(of("n2"));
    node.admin().drainNode(of("n2"));
    assertTrue(node.enrolled("n2").getDraining());
    assertFalse(node.enrolled("n1").getDraining());
    assertFails(
        Status.Code.FAILED_PRECONDITION, "last primary", () -> node.admin().drainNode(of("n1")));
    node.admin().drainNode(forced("n1"));
    assertTrue(node.enrolled("n1").getDraining());
    assertFails(
        Status.Code.NOT_FOUND, "node n9 not found", () -> node.admin().undrainNode(of("n9")));
    var before = node.enrolled("n1");
    node.admin().undrainNode(of("n1"));
    node.admin().undrainNode(of("n1"));
    assertEquals(before.toBuilder().clearDraining().build(), node.enrolled("n1"));
    assertTrue(node.enrolled("n2").getDraining());
  }

  private static LogMember voter(String name) {
    return new LogMember(name + ".1", "127.0.0.1", 3, LogMember.Vote.VOTER);
  }

  @Test
  void aNodeIsRemovedOnlyIfTheQuorumSurvives() throws Exception {
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "it is the only voter",
        () -> node.admin().removeNode(forced("n1")));
    node.enrol("n2", Role.PRIMARY, true);
    node.enrol("n3", Role.PRIMARY, false);
    node.enrol("n4", Role.BACKUP, false);
    node.log.members(voter("n1"), voter("n2"), voter("n3"));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "it is still running",
        () -> node.admin().removeNode(of("n2")));
    // Without n2, only one of the remaining voters (n1 and n3) is alive.
    node.setGossipState("n2", Role.PRIMARY, false);
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "its vote is needed for a quorum (voters: 3,"
            + " required: 2, available without this node: 1)",
        () -> node.admin().removeNode(of("n2")));
    node.setGossipState("n2", Role.PRIMARY, true);
    var enrolment = node.enrolled("n3").getEnrolment();
    node.admin().removeNode(of("n3"));
    assertFalse(node.state.settings().nodes().containsKey("n3"));
    assertTrue(node.state.settings().isRevoked(HexFormat.of().formatHex(enrolment.toByteArray())));
    node.admin().removeNode(of("n4"));
    node.admin().removeNode(forced("n2"));
    assertFails(
        Status.Code.NOT_FOUND, "node n2 not found", () -> node.admin().removeNode(of("n2")));
  }

  /// A draining node may be stopped only when the other voters form a quorum without it.
  @Test
  void aDrainedNodeIsStoppedWhenItsVoteIsNotNeeded() throws Exception {
    node.enrol("n2", Role.PRIMARY, true);
    node.log.members(voter("n1"), voter("n2"));
    assertTrue(node.admin().drainNode(of("n2")).getNeeded().startsWith("its vote is needed"));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "must not be stopped yet",
        () -> node.admin().removeNode(of("n2")));
    node.enrol("n3", Role.PRIMARY, true);
    node.log.members(voter("n1"), voter("n2"), voter("n3"));
    node.setGossipState("n3", Role.PRIMARY, false);
    assertTrue(node.admin().drainNode(of("n2")).getNeeded().startsWith("its vote is needed"));
    node.setGossipState("n3", Role.PRIMARY, true);
    assertEquals("", node.admin().drainNode(of("n2")).getNeeded());
    // n3 cannot count on n2, because both draining nodes may be stopped at the same time.
    assertTrue(node.admin().drainNode(of("n3")).getNeeded().startsWith("its vote is needed"));
    node.log.members(voter("n1"));
    var done = node.admin().drainNode(of("n2"));
    assertTrue(done.hasNeeded());
    assertEquals("", done.getNeeded());
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "The node is already drained; stop it first",
        () -> node.admin().removeNode(of("n2")));
    node.setGossipState("n2", Role.PRIMARY, false);
    node.admin().removeNode(of("n2"));
  }

  @Test
  void aStoppedVoterNeededForTheQuorumIsNotRemoved() throws Exception {
    node.enrol("n2", Role.PRIMARY, false);
    node.log.members(voter("n1"), voter("n2"));
    assertFails(
        Status.Code.FAILED_PRECONDITION,
        "Restart this node",
        () -> node.admin().removeNode(of("n2")));
  }
}
