package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.proto.IssuingGrpc;
import io.swarmdns.proto.IssuingKeyReply;
import io.swarmdns.proto.IssuingKeyRequest;
import io.swarmdns.proto.Role;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Distributes a new issuing key from the primary node that received the key to the other primary
/// nodes. A certificate that was forged with the former issuing key cannot be used to obtain the
/// new key, because [EnrolledKeys] rejects such a caller first.
public final class IssuingKeyService extends IssuingGrpc.IssuingImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(IssuingKeyService.class);
  private static final long TIMEOUT_SECONDS = 10;

  private final ClusterTrust trust;
  private final Supplier<Settings> settings;

  IssuingKeyService(ClusterTrust trust, Supplier<Settings> settings) {
    this.trust = trust;
    this.settings = settings;
  }

  @Override
  public void issuingKey(IssuingKeyRequest request, StreamObserver<IssuingKeyReply> observer) {
    var now = settings.get();
    var caller =
        Caller.currentNode().flatMap(node -> Optional.ofNullable(now.nodes().get(node.name())));
    var issuing = trust.identity().issuerKey().flatMap(own -> current(now, own));
    if (caller.isEmpty() || caller.get().getRole() != Role.PRIMARY) {
      observer.onError(
          GrpcError.of(Status.PERMISSION_DENIED, "only primary nodes may request the issuing key"));
    } else if (issuing.isEmpty()) {
      observer.onError(
          GrpcError.of(
              Status.FAILED_PRECONDITION, "this node does not have the current issuing key"));
    } else {
      observer.onNext(
          IssuingKeyReply.newBuilder()
              .setCertificate(Certificates.encoded(issuing.get().certificate()))
              .setIssuerKey(ByteString.copyFrom(issuing.get().key().getEncoded()))
              .setSignerKey(ByteString.copyFrom(issuing.get().signer().getEncoded()))
              .addAllInactiveKeys(issuing.get().encodedInactive())
              .build());
      observer.onCompleted();
    }
  }

  /// This node's certificate authority; empty unless the node has the current issuing key. A
  /// replaced key is never used, because a removed node may have kept a copy.
  static Optional<ClusterCa> authority(ClusterTrust trust, Settings settings, InstantSource clock) {
    try {
      var issuing = trust.identity().issuerKey();
      return issuing.isPresent() && isCurrent(settings, issuing.get())
          ? trust.identity().authority(clock)
          : Optional.empty();
    } catch (GeneralSecurityException e) {
      LOG.error("cannot use the issuing key: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /// Returns whether the given key is the cluster's current issuing key.
  static boolean isCurrent(Settings now, IssuerKey issuing) {
    return now.issuer().map(Certificates::of).map(issuing::isActive).orElse(true);
  }

  private static Optional<IssuerKey> current(Settings now, IssuerKey own) {
    return isCurrent(now, own)
        ? Optional.of(own)
        : now.issuer().map(Certificates::of).flatMap(own::activate);
  }

  /// Returns whether this node has an issuing key that has since been replaced.
  public static boolean isMissingAt(ClusterContext context) {
    return context
        .trust()
        .identity()
        .issuerKey()
        .filter(own -> !isCurrent(context.state().settings(), own))
        .isPresent();
  }

  /// Activates the committed issuing key. Unless the key is pending on this node, it is fetched
  /// from another primary node. Blocks.
  static void activateCurrent(ClusterContext context) throws IOException, GeneralSecurityException {
    var now = context.state().settings();
    var trust = context.trust();
    var directory = context.files().identity();
    if (trust.identity().issuerKey().flatMap(own -> current(now, own)).isPresent()) {
      trust.updateIssuerKey(own -> current(now, own).orElse(own), directory);
      return;
    }
    var fetched =
        context
            .peers()
            .callAnyPrimary(
                "the cluster's new issuing key",
                primary ->
                    current(now, fetch(primary))
                        .orElseThrow(
                            () -> new GeneralSecurityException("it has a different issuing key")));
    trust.updateIssuerKey(
        own -> own.keeping(fetched.all()).activate(fetched.certificate()).orElseThrow(), directory);
  }

  public static IssuerKey fetch(Channel primary) throws StatusException, GeneralSecurityException {
    var reply =
        IssuingGrpc.newBlockingV2Stub(primary)
            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .issuingKey(IssuingKeyRequest.getDefaultInstance());
    return IssuerKey.of(
        reply.getCertificate(),
        reply.getIssuerKey(),
        reply.getSignerKey(),
        reply.getInactiveKeysList());
  }
}
