package io.swarmdns.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.GossipGrpc;
import io.swarmdns.proto.MemberId;
import io.swarmdns.proto.MembershipRecord;
import io.swarmdns.proto.MembershipTable;
import io.swarmdns.system.pki.Pkcs10Request;
import io.swarmdns.testkit.time.Poll;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that the peer port rejects unauthenticated callers, revoked nodes and nodes that
/// impersonate others.
@Tag("slow")
class HostilePeerTest {
  private final TestCluster cluster = new TestCluster();
  private final List<AutoCloseable> open = new ArrayList<>();

  @TempDir Path directory;

  @SuppressWarnings("NullAway.Init") // set before each test
  private TestNode a;

  @SuppressWarnings("NullAway.Init")
  private TestNode b;

  @BeforeEach
  void startTwo() throws IOException {
    a = TestNode.start(cluster, cluster.node("a"), directory, 0);
    open.add(a);
    b = TestNode.start(cluster, cluster.node("b"), directory, 0, a.at());
    open.add(b);
    Poll.until("a and b see each other", () -> a.sees("b") && b.sees("a"));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private static GossipFrame syncOf(String name, Identity as) {
    MemberId id =
        MemberId.newBuilder()
            .setId(name + "/" + as.subject().enrolment() + "/1")
            .setName(name)
            .setAddress(name + "@127.0.0.1:9")
            .setNamespace(as.subject().cluster())
            .build();
    return GossipFrame.newBuilder()
        .setQualifier(Qualifiers.SYNC)
        .setSenderAddress(id.getAddress())
        .setMembership(
            MembershipTable.newBuilder()
                .addRecords(
                    MembershipRecord.newBuilder()
                        .setMember(id)
                        .setStatus(MembershipRecord.Status.ALIVE)))
        .build();
  }

  /// Returns a client context that trusts every server, and presents a certificate if a key manager
  /// is given.
  private static SslContext client(KeyManager... keys) throws IOException {
    var builder =
        GrpcSslContexts.forClient()
            .trustManager(InsecureTrustManagerFactory.INSTANCE)
            .protocols("TLSv1.3");
    if (keys.length > 0) {
      builder.keyManager(keys[0]);
    }
    return builder.build();
  }

  private KeyManager keyOf(Identity identity) {
    return cluster.trust(identity).keyManager();
  }

  /// Records the final status of a stream, and fails if the server sends any frame.
  private static final class StreamEnd implements StreamObserver<GossipFrame> {
    private final CompletableFuture<Status> status = new CompletableFuture<>();

    @Override
    public void onNext(GossipFrame answer) {
      status.completeExceptionally(new AssertionError("the server sent an unexpected frame"));
    }

    @Override
    public void onError(Throwable cause) {
      status.complete(Status.fromThrowable(cause));
    }

    @Override
    public void onCompleted() {
      status.complete(Status.OK);
    }

    Status await() {
      return status.orTimeout(30, TimeUnit.SECONDS).join();
    }
  }

  /// Sends the frame on a new stream, and returns the stream's final status.
  private Status send(SslContext tls, GossipFrame frame) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", a.server.port())
            .overrideAuthority(ClusterTrust.ANY_NODE)
            .sslContext(tls)
            .build();
    try {
      StreamEnd end = new StreamEnd();
      StreamObserver<GossipFrame> stream = GossipGrpc.newStub(channel).exchange(end);
      stream.onNext(frame);
      stream.onCompleted();
      return end.await();
    } finally {
      channel.shutdownNow();
    }
  }

  private void assertUnchanged() {
    Poll.throughout(
        Duration.ofMillis(300), "a and b see each other", () -> a.sees("b") && b.sees("a"));
  }

  @Test
  void aCallerWithoutACertificateIsRejected() throws IOException {
    Status status = send(client(), syncOf("m", cluster.node("m")));
    assertNotEquals(Status.Code.OK, status.getCode());
    assertUnchanged();
  }

  @Test
  void foreignExpiredRevokedAndAdministratorsCertificatesAreRefused() throws IOException {
    Identity foreign = new TestCluster().node("m");
    Identity expired = cluster.nodeOf(Instant.now().minus(Duration.ofDays(31)), "m");
    Identity early = cluster.nodeOf(Instant.now().plus(Duration.ofDays(1)), "m");
    Identity revoked = cluster.node("m");
    cluster.revoke(revoked);
    long before = a.trust.refused();
    int tried = 0;
    for (Identity identity : List.of(foreign, expired, early, revoked, cluster.admin("m"))) {
      Status status = send(client(keyOf(identity)), syncOf("m", identity));
      assertNotEquals(Status.Code.OK, status.getCode(), identity.toString());
      tried++;
    }
    assertTrue(a.trust.refused() >= before + tried, "refused " + a.trust.refused());
    assertUnchanged();
  }

  @Test
  void aMemberCannotImpersonateAnother() throws IOException {
    Identity m = cluster.node("m");
    long before = a.membership.counters().dropped(DropReason.WRONG_SENDER);
    Status status = send(client(keyOf(m)), syncOf("b", b.identity));
    assertEquals(Status.Code.OK, status.getCode(), "a node with a valid certificate may connect");
    Poll.until(
        "the rejections are counted",
        () -> a.membership.counters().dropped(DropReason.WRONG_SENDER) == before + 1);
    assertUnchanged();
  }

  @Test
  void aServerWithAnotherNodeNameIsRejected() throws IOException {
    PeerChannels channels = new PeerChannels(cluster.trust(cluster.node("x")));
    open.add(channels);
    ManagedChannel channel = channels.toNode("b", a.at());
    StreamEnd end = new StreamEnd();
    var unused = GossipGrpc.newStub(channel).exchange(end);
    assertEquals(Status.Code.UNAVAILABLE, end.await().getCode());
  }

  @Test
  void revocationEndsAnOpenStream() throws IOException {
    Identity m = cluster.node("m");
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", a.server.port())
            .overrideAuthority(ClusterTrust.ANY_NODE)
            .sslContext(client(keyOf(m)))
            .build();
    open.add(channel::shutdownNow);
    StreamEnd end = new StreamEnd();
    StreamObserver<GossipFrame> stream = GossipGrpc.newStub(channel).exchange(end);
    // Only this stream raises that counter, so it shows that the server has accepted the stream.
    long before = a.membership.counters().dropped(DropReason.WRONG_SENDER);
    stream.onNext(syncOf("b", b.identity));
    Poll.until(
        "the stream is open",
        () -> a.membership.counters().dropped(DropReason.WRONG_SENDER) > before);
    cluster.revoke(m);
    a.server.closeRevokedCalls();
    assertEquals(Status.Code.UNAUTHENTICATED, end.await().getCode());
    assertTrue(a.server.counters().revokedCalls().sum() > 0);
  }

  @Test
  void connectionsPerNodeAreLimited() throws IOException {
    Identity m = cluster.node("m");
    SslContext tls = client(keyOf(m));
    List<ManagedChannel> channels = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", a.server.port())
              .overrideAuthority(ClusterTrust.ANY_NODE)
              .sslContext(tls)
              .build();
      open.add(channel::shutdownNow);
      channels.add(channel);
      Poll.until(
          "the channel is connected", () -> channel.getState(true) == ConnectivityState.READY);
    }
    Poll.until(
        "the rejections are counted", () -> a.server.counters().excessConnections().sum() == 4);
    StreamEnd end = new StreamEnd();
    var unused = GossipGrpc.newStub(channels.getLast()).exchange(end);
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, end.await().getCode());
    assertUnchanged();
  }

  @Test
  void serialisedObjectsAreNotRead() throws Exception {
    ClusterServer control =
        ClusterServer.control(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), a.trust, List.of());
    open.add(control);
    KeyManager key = keyOf(cluster.node("m"));
    for (int port : List.of(a.server.port(), control.port())) {
      try (Socket raw = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertClosedAfter(raw);
      }
      try (Socket tls = tls(port, key)) {
        assertClosedAfter(tls);
      }
    }
    assertEquals(0, DeserializationCanary.READ.get());
    assertUnchanged();
    new ObjectInputStream(new ByteArrayInputStream(DeserializationCanary.bytes())).readObject();
    assertEquals(1, DeserializationCanary.READ.get(), "the canary must detect deserialization");
  }

  private static Socket tls(int port, KeyManager key) throws Exception {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(
        new KeyManager[] {key},
        InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
        new SecureRandom());
    SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  private static void assertClosedAfter(Socket socket) throws IOException {
    socket.setSoTimeout(30_000);
    try {
      socket.getOutputStream().write(DeserializationCanary.bytes());
      socket.getOutputStream().flush();
      InputStream answers = socket.getInputStream();
      byte[] buffer = new byte[4096];
      int total = 0;
      for (int n = answers.read(buffer); n >= 0; n = answers.read(buffer)) {
        total += n;
        assertTrue(total < 100_000, "the server keeps sending data");
      }
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the server did not close the connection", e);
    } catch (IOException e) {
      // A reset also closes the connection.
    }
  }

  @Test
  void renewalKeepsConnections(@TempDir Path directory)
      throws IOException, GeneralSecurityException {
    long received = b.membership.counters().received().sum();
    Identity renewed = renew(a.identity);
    a.trust.renew(renewed.chain(), Instant.now(), new IdentityDirectory(directory));
    assertEquals(renewed.certificate(), a.trust.identity().certificate());
    Poll.until("gossip continues", () -> b.membership.counters().received().sum() > received + 5);
    assertTrue(b.events.stream().noneMatch(event -> event.startsWith("left")), "" + b.events);
    // New connections present the renewed certificate and are accepted.
    PeerChannels channels = new PeerChannels(a.trust);
    open.add(channels);
    HostPort at = b.at();
    Poll.until(
        "the channel is connected",
        () -> channels.toNode("b", at).getState(true) == ConnectivityState.READY);
  }

  private Identity renew(Identity identity) {
    try {
      var pair = new KeyPair(identity.certificate().getPublicKey(), identity.key());
      return identity.renewed(
          cluster.authority().certify(identity.subject(), Pkcs10Request.of(pair)), Instant.now());
    } catch (GeneralSecurityException | IOException e) {
      throw new AssertionError(e);
    }
  }
}
