package io.swarmdns.peer.enrolment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ProbeReply;
import io.swarmdns.proto.ProbeRequest;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.proto.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests probes and enrolment with the bootstrap secret over real connections.
@Tag("slow")
class BootstrapProtocolTest {
  private static final String OLD = "the old secret, long enough to be accepted";
  private static final String NEW = "the new secret, long enough to be accepted";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Metadata.Key<byte[]> PROOF =
      Metadata.Key.of("swarmdns-bootstrap-proof-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private final TestCluster cluster = new TestCluster();
  private final String root =
      HexFormat.of().formatHex(ClusterId.fingerprint(cluster.authority().root()));
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<String> admitted = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  @BeforeEach
  void writeSecrets() throws IOException {
    Files.writeString(memberFile(), OLD);
    Files.writeString(secret().file(), OLD);
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open) {
      each.close();
    }
  }

  private Path memberFile() {
    return directory.resolve("member");
  }

  private BootstrapSecret secret() {
    return new BootstrapSecret(directory.resolve("waiting"));
  }

  private final class FakeHandler implements EnrolmentHandler, EnrolmentHandler.Bootstrap {
    private final List<BootstrapPeer> peers;

    FakeHandler(BootstrapPeer... peers) {
      this.peers = List.of(peers);
    }

    @Override
    public Verdict redeemToken(byte[] secretHash, String node, String enrolment) {
      return new Refused(Refusal.UNKNOWN_TOKEN);
    }

    @Override
    public Optional<Bootstrap> bootstrap() {
      return Optional.of(this);
    }

    @Override
    public BootstrapPlan plan() {
      return new BootstrapPlan(peers, peers, memberFile(), true, Optional.empty());
    }

    @Override
    public byte[] rootFingerprint() {
      return HexFormat.of().parseHex(root);
    }

    @Override
    public Verdict admit(String node, Role role, String enrolment) {
      admitted.add(node);
      return new Granted(role, List.of(), 0);
    }
  }

  private HostPort member(BootstrapPeer... peers) throws IOException {
    return serve(
        new EnrolmentService(
                cluster.authority().root(),
                () -> Optional.of(cluster.authority()),
                new FakeHandler(peers),
                _ -> false,
                _ -> RecoveryStanding.getDefaultInstance(),
                System::nanoTime)
            .definition());
  }

  private HostPort serve(ServerServiceDefinition service) throws IOException {
    var server =
        ClusterServer.control(ANY_PORT, cluster.trust(cluster.node("n1")), List.of(service));
    open.add(server);
    return new HostPort("127.0.0.1", server.port());
  }

  private BootstrapListener waitingNode() throws IOException {
    var self = BootstrapPeer.parse("n2", 1);
    var listener =
        new BootstrapListener(
            ANY_PORT,
            new BootstrapPlan(
                List.of(self), List.of(self), secret().file(), true, Optional.empty()),
            self);
    open.add(listener);
    return listener;
  }

  private PeerState probe(HostPort address) {
    return new BootstrapProbe(secret()).probe(address);
  }

  private EnrolmentClient.Joined enrol(
      HostPort member, BootstrapPeer entry, String name, BootstrapListener node)
      throws IOException {
    return new EnrolmentClient(InstantSource.system())
        .join(new BootstrapDecision.Join(root, List.of(member)), secret(), entry, name, node.key());
  }

  private void assertRejected(
      String reason, HostPort member, BootstrapPeer entry, String name, BootstrapListener node) {
    var failure = assertThrows(IOException.class, () -> enrol(member, entry, name, node));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
    assertEquals(List.of(), admitted);
  }

  @Test
  void aNodeGetsTheRoleThatTheMemberHasConfigured() throws IOException {
    var node = waitingNode();
    var member = member(BootstrapPeer.parse("n2=127.0.0.1/backup", node.port()));
    var joined =
        enrol(member, BootstrapPeer.parse("n2=127.0.0.1/primary", node.port()), "n2", node);
    assertEquals(Role.BACKUP, joined.admission().role());
    assertEquals(Optional.empty(), joined.identity().issuerKey());
  }

  @Test
  void onlyConfiguredNamesAreAdmittedAndOnlyFromTheirAddresses() throws IOException {
    var node = waitingNode();
    var n2 = BootstrapPeer.parse("n2=127.0.0.1", node.port());
    var n3 = BootstrapPeer.parse("n3=127.0.0.1", waitingNode().port());
    var member = member(n2, n3);
    assertRejected("n9 is not in", member, BootstrapPeer.parse("n9", 1), "n9", node);
    assertRejected("n3 is not in", member, n2, "n3", node);
    assertRejected("a different node responds at that address", member, n3, "n3", node);
  }

  @Test
  void anEntryWithoutANameAdmitsAnyNameThatIsNotConfigured() throws IOException {
    var node = waitingNode();
    var entry = BootstrapPeer.parse("127.0.0.1", node.port());
    var member = member(entry, BootstrapPeer.parse("n3", 1));
    assertRejected("n3 is not in", member, entry, "n3", node);
    assertEquals("n7", enrol(member, entry, "n7", node).identity().subject().name());
  }

  @Test
  void theSecretIsRotatedAndRevokedWithoutARestart() throws IOException {
    var node = waitingNode();
    var entry = BootstrapPeer.parse("n2=127.0.0.1", node.port());
    var member = member(entry);
    assertEquals(new PeerState.Member(root), probe(member));
    Files.writeString(memberFile(), NEW + "\n# until all nodes have the new one:\n" + OLD + "\n");
    assertEquals(new PeerState.Member(root), probe(member));
    Files.writeString(memberFile(), NEW);
    assertInstanceOf(PeerState.UnverifiedMember.class, probe(member));
    assertRejected("secrets differ", member, entry, "n2", node);
    Files.writeString(secret().file(), OLD + "\n" + NEW);
    assertEquals(new PeerState.Member(root), probe(member));
    Files.writeString(memberFile(), "");
    assertRejected("no usable", member, entry, "n2", node);
  }

  @Test
  void aWaitingNodeWithAnotherSecretCountsAsUnreachable() throws IOException {
    var node = waitingNode();
    var address = new HostPort("127.0.0.1", node.port());
    node.announce(Optional.of("backups"));
    assertEquals(
        Optional.of("backups"),
        assertInstanceOf(PeerState.Waiting.class, probe(address)).objection());
    var other = new BootstrapSecret(Files.writeString(memberFile(), NEW));
    assertInstanceOf(PeerState.Unreachable.class, new BootstrapProbe(other).probe(address));
  }

  @Test
  void aMemberOfAnOlderVersionIsRecognized() throws IOException {
    var state = probe(serve(new EnrolmentGrpc.EnrolmentImplBase() {}.bindService()));
    assertTrue(
        assertInstanceOf(PeerState.UnverifiedMember.class, state).reason().contains("upgrade"));
  }

  @Test
  void aProofCanBeNeitherReflectedNorUsedInAnotherSession() throws IOException {
    var received = new Metadata();
    var reflecting =
        new EnrolmentGrpc.EnrolmentImplBase() {
          @Override
          public void probe(ProbeRequest request, StreamObserver<ProbeReply> observer) {
            var proof = ByteString.copyFrom(received.get(PROOF));
            observer.onNext(
                ProbeReply.newBuilder().setProof(proof).setRootFingerprint(proof).build());
            observer.onCompleted();
          }
        };
    var recording =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            received.put(PROOF, headers.get(PROOF));
            return next.startCall(call, headers);
          }
        };
    assertInstanceOf(
        PeerState.UnverifiedMember.class,
        probe(serve(ServerInterceptors.intercept(reflecting, recording))));

    var channel =
        new PinnedRootTrust(HexFormat.of().parseHex(root), InstantSource.system())
            .connect(member(), 1024);
    try {
      var replaying =
          EnrolmentGrpc.newBlockingStub(channel)
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(received));
      var failure =
          assertThrows(
              StatusRuntimeException.class,
              () -> replaying.probe(ProbeRequest.getDefaultInstance()));
      assertEquals(Status.Code.PERMISSION_DENIED, failure.getStatus().getCode());
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void aShortSecretIsRejected() throws IOException {
    Files.writeString(secret().file(), OLD + "\npassword\n");
    assertThrows(IOException.class, secret()::check);
  }
}
