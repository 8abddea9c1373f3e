package io.swarmdns.peer.enrolment;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCertChain;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.EnrolReply;
import io.swarmdns.proto.EnrolRequest;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ExpiredRenewalRequest;
import io.swarmdns.proto.RecoveryState;
import io.swarmdns.proto.Role;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// Enrols this machine in a cluster by exchanging a join token or the bootstrap secret for a node
/// certificate.
public record EnrolmentClient(InstantSource clock) {
  private static final Duration DEADLINE = Duration.ofSeconds(20);
  private static final int REPLY_MAX_BYTES = 64 * 1024;

  /// The result of a successful enrolment. It is not stored until [#write] is called.
  public record Joined(Identity identity, Admission admission, RecoveryState recoveries) {
    /// Writes the identity and the admission to a directory, which must not already contain an
    /// identity.
    public void write(IdentityDirectory directory) throws IOException {
      if (directory.exists()) {
        throw new IdentityException(
            directory.path()
                + " already contains a node identity. To join another"
                + " cluster, move this directory elsewhere first");
      }
      PrivateFiles.makeDirectory(directory.path());
      admission.write(directory.path());
      if (!recoveries.equals(directory.readRecoveries())) {
        directory.writeRecoveries(recoveries);
      }
      directory.write(identity);
    }
  }

  /// Enrols with a join token. Tries the token's addresses in order, and continues with the next
  /// address if a node is unreachable or cannot issue certificates. Blocks for up to 20 seconds per
  /// address.
  ///
  /// @param pair the node's key pair; a redeemed token is accepted again only with the same pair
  /// @throws IdentityException if enrolment fails; the message has the reason for each address
  ///   tried
  public Joined join(JoinToken token, String name, KeyPair pair) throws IdentityException {
    var request = EnrolRequest.newBuilder().setTokenSecret(ByteString.copyFrom(token.secret()));
    return join(
        token.fingerprint(), token.addresses(), signed(request, name, pair), pair, stub -> stub);
  }

  /// Enrols with a join token and a new key pair.
  public Joined join(JoinToken token, String name) throws IdentityException {
    return join(token, name, Pkcs10Request.newKeys());
  }

  /// Enrols with the bootstrap secret instead of a token.
  ///
  /// @param self this node's entry in the plan
  /// @param pair the [BootstrapListener#key]
  /// @throws IOException if enrolment fails; the message has the reason for each member tried
  public Joined join(
      BootstrapDecision.Join cluster,
      BootstrapSecret secret,
      BootstrapPeer self,
      String name,
      KeyPair pair)
      throws IOException {
    var proof = secret.clientProof();
    return join(
        HexFormat.of().parseHex(cluster.rootFingerprint()),
        cluster.members(),
        signed(EnrolRequest.newBuilder().setBootstrapPeer(self.id()), name, pair),
        pair,
        stub -> stub.withCallCredentials(proof));
  }

  private static EnrolRequest signed(EnrolRequest.Builder request, String name, KeyPair pair) {
    return request
        .setNode(NodeName.check(name))
        .setSigningRequest(ByteString.copyFrom(Pkcs10Request.of(pair)))
        .build();
  }

  private Joined join(
      byte[] fingerprint,
      List<HostPort> addresses,
      EnrolRequest request,
      KeyPair pair,
      UnaryOperator<EnrolmentGrpc.EnrolmentBlockingStub> credentials)
      throws IdentityException {
    var root = new PinnedRootTrust(fingerprint, clock);
    List<String> failures = new ArrayList<>();
    for (HostPort address : addresses) {
      try {
        return validateReply(
            root, request.getNode(), pair, requestEnrolment(root, address, request, credentials));
      } catch (StatusRuntimeException e) {
        failures.add(address + ": " + describe(e));
        if (e.getStatus().getCode() != Status.Code.UNAVAILABLE
            && e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
          break;
        }
      }
    }
    throw new IdentityException("cannot join the cluster: " + String.join("; ", failures));
  }

  static String describe(StatusRuntimeException e) {
    Throwable cause = e.getStatus().getCause();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    String description = e.getStatus().getDescription();
    String text = description == null ? e.getStatus().getCode().name() : description;
    return cause == null || cause.getMessage() == null
        ? text
        : text + ": " + ExceptionText.of(cause);
  }

  /// Obtains a new certificate for a member without mutual TLS. Tries the addresses in order.
  ///
  /// @throws IdentityException if no node issues the certificate
  public List<X509Certificate> renew(Identity member, Collection<HostPort> addresses)
      throws IdentityException {
    var root = new PinnedRootTrust(ClusterId.fingerprint(member.root()), clock);
    var request =
        ExpiredRenewalRequest.newBuilder()
            .setSubject(member.subject().uri())
            .setSigningRequest(ByteString.copyFrom(member.signingRequest()))
            .build();
    var failures = new ArrayList<String>();
    for (HostPort address : addresses) {
      ManagedChannel channel = root.connect(address, REPLY_MAX_BYTES);
      try {
        var reply =
            EnrolmentGrpc.newBlockingStub(channel)
                .withDeadlineAfter(DEADLINE)
                .renewExpired(request);
        return member
            .renewed(Certificates.read(reply.getCertificateChainList()), clock.instant())
            .chain();
      } catch (StatusRuntimeException e) {
        failures.add(address + ": " + describe(e));
      } catch (GeneralSecurityException e) {
        failures.add(address + ": " + ExceptionText.of(e));
      } finally {
        channel.shutdownNow();
      }
    }
    throw new IdentityException("no other node has issued a certificate " + failures);
  }

  private static EnrolReply requestEnrolment(
      PinnedRootTrust root,
      HostPort address,
      EnrolRequest request,
      UnaryOperator<EnrolmentGrpc.EnrolmentBlockingStub> credentials)
      throws IdentityException {
    ManagedChannel channel = root.connect(address, REPLY_MAX_BYTES);
    try {
      return credentials
          .apply(EnrolmentGrpc.newBlockingStub(channel))
          .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
          .enrol(request);
    } finally {
      channel.shutdownNow();
    }
  }

  /// Validates the enrolment response. The certificate must have the requested name and public key,
  /// and must chain to the pinned root.
  private static Joined validateReply(
      PinnedRootTrust root, String name, KeyPair pair, EnrolReply reply) throws IdentityException {
    try {
      var chain = Certificates.read(reply.getCertificateChainList());
      if (chain.isEmpty()) {
        throw new IdentityException("the cluster's enrolment response contains no certificate");
      }
      CertifiedSubject subject = root.verify(chain, ClusterCertChain.Purpose.CLIENT);
      byte[] certified = chain.getFirst().getPublicKey().getEncoded();
      if (!subject.name().equals(name)
          || !MessageDigest.isEqual(certified, pair.getPublic().getEncoded())) {
        throw new IdentityException(
            "the cluster returned a certificate for a different node name or key");
      }
      Optional<IssuerKey> issuing =
          reply.getRole() == Role.PRIMARY
              ? Optional.of(
                  IssuerKey.of(
                      reply.getCertificateChain(1),
                      reply.getIssuerKey(),
                      reply.getSignerKey(),
                      reply.getInactiveKeysList()))
              : Optional.empty();
      List<HostPort> peers =
          reply.getPeersList().stream()
              .limit(Admission.PEERS_MAX)
              .flatMap(peer -> HostPort.parse(peer).stream())
              .toList();
      return new Joined(
          new Identity(pair.getPrivate(), chain, issuing),
          new Admission(reply.getRole(), peers, reply.getPredecessors()),
          RecoveryState.newBuilder().addAllRecoveries(reply.getRecoveriesList()).build());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IdentityException(
          "the cluster's enrolment response is invalid: " + e.getMessage(), e);
    }
  }
}
