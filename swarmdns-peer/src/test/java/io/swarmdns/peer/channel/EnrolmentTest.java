package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.enrolment.EnrolmentService;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EnrolRequest;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.RevokeAdminRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.system.pki.Pkcs10Request;
import io.swarmdns.zone.message.MessageRdata.Verdict;
import io.swarmdns.zone.store.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests enrolment with a join token over real connections.
@Tag("slow")
class EnrolmentTest {
  private static final HostPort PEER = new HostPort("127.0.0.1", 7001);
  private final TestCluster cluster = new TestCluster();
  private final FakeHandler handler = new FakeHandler();
  private final List<AutoCloseable> open = new ArrayList<>();

  @TempDir Path temporary;

  private final Identity removed = cluster.node("removed");

  /// Redeems join tokens from memory. A real node uses the replicated settings.
  private static final class FakeHandler implements EnrolmentHandler {
    private final Map<String, Verdict> tokens = new ConcurrentHashMap<>();
    private final Map<String, String> usedBy = new ConcurrentHashMap<>();

    void put(JoinToken token, Verdict verdict) {
      tokens.put(HexFormat.of().formatHex(token.secretHash()), verdict);
    }

    @Override
    public Verdict redeemToken(byte[] secretHash, String node, String enrolment) {
      String key = HexFormat.of().formatHex(secretHash);
      Verdict verdict = tokens.get(key);
      if (verdict == null) {
        return new Refused(Refusal.UNKNOWN_TOKEN);
      }
      String by = usedBy.putIfAbsent(key, enrolment);
      return by == null || by.equals(enrolment) ? verdict : new Refused(Refusal.USED_TOKEN);
    }
  }

  @Test
  void aRemovedNodeLearnsItsStatusWithoutACertificate() throws Exception {
    var at = serve(cluster, Optional.empty());
    var clock = InstantSource.system();
    assertEquals(
        Optional.of(new NodeStatusClient.RevocationStatus("server", true)),
        new NodeStatusClient(removed, clock).query(at, List::isEmpty));
    assertEquals(
        Optional.empty(),
        new NodeStatusClient(removed, clock).query(at, theirs -> theirs.size() == 1),
        "a removal by the other side of a recovery does not count");
    assertEquals(
        Optional.of(new NodeStatusClient.RevocationStatus("server", false)),
        new NodeStatusClient(cluster.node("member"), clock).query(at, List::isEmpty));
    var stranger = serve(new TestCluster(), Optional.empty());
    assertEquals(
        Optional.empty(), new NodeStatusClient(removed, clock).query(stranger, List::isEmpty));
  }

  /// To a node with a wrong clock, the other nodes' certificates appear expired or not yet valid.
  @Test
  void theTimeIsReportedDespiteClockSkew() throws Exception {
    var at = serve(cluster, Optional.empty());
    for (int days : new int[] {-1_000, 0, 27, 400}) {
      InstantSource wrong = () -> Instant.now().plus(Duration.ofDays(days));
      var clock = new NodeStatusClient(removed, wrong).clock(at).orElseThrow();
      assertEquals("server", clock.node());
      var off = clock.offset().plusDays(days).abs();
      assertTrue(off.compareTo(Duration.ofMinutes(1)) < 0, off::toString);
    }
    var stranger = serve(new TestCluster(), Optional.empty());
    assertEquals(
        Optional.empty(), new NodeStatusClient(removed, InstantSource.system()).clock(stranger));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  /// An admin service that returns the type of the authenticated caller.
  private static final class WhoAmI extends AdminGrpc.AdminImplBase {
    @Override
    public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
      observer.onNext(
          SwarmStatus.newBuilder()
              .setAskedNode(Caller.current().getClass().getSimpleName())
              .build());
      observer.onCompleted();
    }
  }

  private HostPort serve(TestCluster of, Optional<ClusterCa> authority) throws IOException {
    ClusterServer server =
        ClusterServer.control(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            of.trust(of.node("server")),
            List.of(
                new EnrolmentService(
                        of.authority().root(),
                        () -> authority,
                        handler,
                        removed.subject().enrolment()::equals,
                        _ -> RecoveryStanding.getDefaultInstance(),
                        System::nanoTime)
                    .definition(),
                new WhoAmI().bindService()));
    open.add(server);
    return new HostPort("127.0.0.1", server.port());
  }

  private HostPort issuer() throws IOException {
    return serve(cluster, Optional.of(cluster.authority()));
  }

  private JoinToken token(EnrolmentHandler.Verdict verdict, HostPort... at) {
    JoinToken token =
        JoinToken.create(
            ClusterId.fingerprint(cluster.authority().root()), List.of(at), new SecureRandom());
    handler.put(token, verdict);
    return token;
  }

  private static EnrolmentHandler.Verdict granted(Role role) {
    return new EnrolmentHandler.Granted(role, List.of(PEER), 2);
  }

  private static EnrolmentClient.Joined join(JoinToken token, String name)
      throws IdentityException {
    return new EnrolmentClient(InstantSource.system()).join(token, name);
  }

  private static String refusal(JoinToken token, String name) {
    return String.valueOf(
        assertThrows(IdentityException.class, () -> join(token, name)).getMessage());
  }

  @Test
  void aTokenBecomesAnIdentity() throws IOException {
    EnrolmentClient.Joined joined = join(token(granted(Role.BACKUP), issuer()), "n1");
    IdentityDirectory directory = new IdentityDirectory(temporary.resolve("identity"));
    joined.write(directory);
    Identity read = directory.load();
    assertEquals("n1", read.subject().name());
    assertEquals(cluster.authority().cluster(), read.subject().cluster());
    assertTrue(read.issuerKey().isEmpty(), "a backup node must not receive the issuing key");
    assertEquals(new Admission(Role.BACKUP, List.of(PEER), 2), Admission.read(directory.path()));
    assertThrows(
        IdentityException.class,
        () -> joined.write(directory),
        "an existing identity must not be overwritten");
  }

  @Test
  void aPrimaryGetsTheIssuersKey() throws Exception {
    Identity primary = join(token(granted(Role.PRIMARY), issuer()), "p1").identity();
    ClusterCa authority = primary.authority(InstantSource.system()).orElseThrow();
    assertEquals(cluster.authority().cluster(), authority.cluster());
  }

  @Test
  void everyRefusalHasAReason() throws IOException {
    HostPort at = issuer();
    for (EnrolmentHandler.Refusal refusal : EnrolmentHandler.Refusal.values()) {
      String text = refusal(token(new EnrolmentHandler.Refused(refusal), at), "n1");
      assertTrue(text.contains(refusal.text()), text);
    }
  }

  @Test
  void aUsedTokenIsRefused() throws IOException {
    JoinToken token = token(granted(Role.BACKUP), issuer());
    join(token, "n1");
    String text = refusal(token, "n2");
    assertTrue(text.contains(EnrolmentHandler.Refusal.USED_TOKEN.text()), text);
  }

  @Test
  void aForgedTokenIsRefused() throws IOException {
    JoinToken forged =
        JoinToken.create(
            ClusterId.fingerprint(cluster.authority().root()),
            List.of(issuer()),
            new SecureRandom());
    String text = refusal(forged, "n1");
    assertTrue(text.contains(EnrolmentHandler.Refusal.UNKNOWN_TOKEN.text()), text);
  }

  @Test
  void theSecretIsSentOnlyToTheTokensCluster() throws IOException {
    TestCluster other = new TestCluster();
    HostPort impostor = serve(other, Optional.of(other.authority()));
    JoinToken token = token(granted(Role.BACKUP), impostor);
    String text = refusal(token, "n1");
    assertTrue(text.contains("another cluster"), text);
    assertTrue(handler.usedBy.isEmpty(), "the token must not be redeemed");
  }

  @Test
  void theNextAddressIsTriedWhenOneDoesNotIssueOrAnswer() throws IOException {
    HostPort dead = new HostPort("127.0.0.1", 1);
    HostPort mute = serve(cluster, Optional.empty());
    JoinToken token = token(granted(Role.BACKUP), dead, mute, issuer());
    assertEquals("n1", join(token, "n1").identity().subject().name());
  }

  private ManagedChannel anonymous(HostPort at) throws IOException {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(at.host(), at.port())
            .overrideAuthority(ClusterTrust.ANY_NODE)
            .sslContext(
                GrpcSslContexts.forClient()
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .build())
            .build();
    open.add(channel::shutdownNow);
    return channel;
  }

  @Test
  void malformedRequestsDoNotCostAToken() throws IOException {
    JoinToken token = token(granted(Role.BACKUP), issuer());
    var stub = EnrolmentGrpc.newBlockingStub(anonymous(token.addresses().getFirst()));
    ByteString request = ByteString.copyFrom(Pkcs10Request.of(Pkcs10Request.newKeys()));
    ByteString secret = ByteString.copyFrom(new byte[JoinToken.SECRET_BYTES]);
    for (EnrolRequest malformed :
        List.of(
            EnrolRequest.getDefaultInstance(),
            EnrolRequest.newBuilder()
                .setTokenSecret(secret)
                .setNode("n1")
                .setSigningRequest(ByteString.copyFromUtf8("no"))
                .build(),
            EnrolRequest.newBuilder()
                .setTokenSecret(secret)
                .setNode("../n1")
                .setSigningRequest(request)
                .build(),
            EnrolRequest.newBuilder()
                .setTokenSecret(secret)
                .setNode("n1")
                .setSigningRequest(ByteString.copyFrom(new byte[100_000]))
                .build())) {
      StatusRuntimeException refused =
          assertThrows(StatusRuntimeException.class, () -> stub.enrol(malformed));
      assertEquals(Status.Code.INVALID_ARGUMENT, refused.getStatus().getCode());
    }
    assertTrue(handler.usedBy.isEmpty());
  }

  @Test
  void attemptsAreRateLimited() throws IOException {
    var stub = EnrolmentGrpc.newBlockingStub(anonymous(issuer()));
    boolean heldUp = false;
    for (int i = 0; i < 30 && !heldUp; i++) {
      StatusRuntimeException refused =
          assertThrows(
              StatusRuntimeException.class, () -> stub.enrol(EnrolRequest.getDefaultInstance()));
      heldUp = refused.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
    }
    assertTrue(heldUp);
  }

  @Test
  void withoutACertificateOnlyEnrolmentIsOpen() throws IOException {
    HostPort at = issuer();
    StatusRuntimeException refused =
        assertThrows(
            StatusRuntimeException.class,
            () ->
                AdminGrpc.newBlockingStub(anonymous(at))
                    .getStatus(StatusRequest.getDefaultInstance()));
    assertEquals(Status.Code.UNAUTHENTICATED, refused.getStatus().getCode());
  }

  @Test
  void revokingOnesOwnCertificateReturnsSuccess() throws IOException {
    var alice = cluster.admin("alice");
    var servers = new ArrayList<ClusterServer>();
    var revoking =
        new AdminGrpc.AdminImplBase() {
          @Override
          public void revokeAdmin(RevokeAdminRequest request, StreamObserver<Done> observer) {
            cluster.revoke(alice);
            servers.forEach(ClusterServer::closeRevokedCalls);
            observer.onNext(Done.getDefaultInstance());
            observer.onCompleted();
          }
        };
    var server =
        ClusterServer.control(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            cluster.trust(cluster.node("server")),
            List.of(revoking.bindService()));
    servers.add(server);
    open.add(server);
    var channels = new PeerChannels(cluster.trust(alice));
    open.add(channels);
    var stub =
        AdminGrpc.newBlockingStub(channels.toAnyNode(new HostPort("127.0.0.1", server.port())));
    var request = RevokeAdminRequest.getDefaultInstance();
    assertEquals(Done.getDefaultInstance(), stub.revokeAdmin(request));
    var refused = assertThrows(StatusRuntimeException.class, () -> stub.revokeAdmin(request));
    assertEquals(Status.Code.UNAUTHENTICATED, refused.getStatus().getCode());
  }

  @Test
  void anAdministratorIsAcceptedUntilRevoked() throws IOException {
    HostPort at = issuer();
    Identity alice = cluster.admin("alice");
    PeerChannels channels = new PeerChannels(cluster.trust(alice));
    open.add(channels);
    var stub = AdminGrpc.newBlockingStub(channels.toAnyNode(at));
    SwarmStatus status = stub.getStatus(StatusRequest.getDefaultInstance());
    assertEquals("Certified", status.getAskedNode());
    cluster.revoke(alice);
    StatusRuntimeException refused =
        assertThrows(
            StatusRuntimeException.class, () -> stub.getStatus(StatusRequest.getDefaultInstance()));
    assertEquals(Status.Code.UNAUTHENTICATED, refused.getStatus().getCode());
    assertFalse(String.valueOf(refused.getStatus().getDescription()).isEmpty());
  }
}
