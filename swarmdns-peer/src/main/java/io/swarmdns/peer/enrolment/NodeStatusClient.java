package io.swarmdns.peer.enrolment;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.StandingReply;
import io.swarmdns.proto.StandingRequest;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queries other nodes for their time, their recoveries and the revocation of an enrolment. The
/// client does not use mutual TLS, because a node that was removed or has a wrong clock would fail
/// the handshake. Such a node needs these queries to find the cause.
public final class NodeStatusClient {
  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final int REPLY_MAX_BYTES = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(NodeStatusClient.class);

  private final Identity identity;
  private final byte[] fingerprint;
  private final ByteString enrolment;
  private final InstantSource clock;

  /// The revocation status that one node reported.
  ///
  /// @param node the name in the responding node's certificate
  public record RevocationStatus(String node, boolean revoked) {}

  /// @param identity this node's identity, which may be revoked or expired
  public NodeStatusClient(Identity identity, InstantSource clock) {
    this.identity = identity;
    this.fingerprint = ClusterId.fingerprint(identity.root());
    this.enrolment = ByteString.copyFrom(HexFormat.of().parseHex(identity.subject().enrolment()));
    this.clock = clock;
  }

  /// The offset of another node's clock.
  ///
  /// @param offset the remote time minus the local time; negative if the remote clock is behind
  public record ClockOffset(String node, Duration offset) {}

  /// Queries a node for the revocation status. Blocks for at most five seconds. Returns empty if no
  /// node of this cluster responds.
  ///
  /// @param control the address of the node's control port
  /// @param counts tests the responding node's recoveries, because a removal by the other side of a
  ///   recovery has no effect
  public Optional<RevocationStatus> query(
      HostPort control, Predicate<List<RecoveryRecord>> counts) {
    return standing(control, StandingRequest.newBuilder().setRecovery(""))
        .filter(peer -> counts.test(peer.reply().getRecovery().getRecoveriesList()))
        .map(peer -> new RevocationStatus(peer.node(), peer.reply().getRevoked()));
  }

  /// A node's reply. Its certificate has not been checked for revocation.
  public record Standing(CertifiedKey certificate, StandingReply reply) {
    public String node() {
      return certificate.subject().name();
    }
  }

  /// Sends a request with this client's enrolment ID. Blocks and fails in the same way as [#query].
  public Optional<Standing> standing(HostPort control, StandingRequest.Builder request) {
    return call(control, request, server -> new PinnedRootTrust(fingerprint, clock, server));
  }

  /// Measures the offset of a node's clock. Blocks and fails in the same way as [#query].
  /// Certificate validity periods are ignored, so the query works even if either clock is wrong.
  public Optional<ClockOffset> clock(HostPort control) {
    Instant asked = clock.instant();
    return call(
            control,
            StandingRequest.newBuilder(),
            server -> PinnedRootTrust.ignoringValidity(fingerprint, server))
        .filter(peer -> peer.reply().getTimeMillis() != 0)
        .map(peer -> {
          Instant then = asked.plus(Duration.between(asked, clock.instant()).dividedBy(2));
          Instant there = Instant.ofEpochMilli(peer.reply().getTimeMillis());
          return new ClockOffset(peer.node(), Duration.between(then, there));
        });
  }

  private Optional<Standing> call(
      HostPort control,
      StandingRequest.Builder request,
      Function<Consumer<CertifiedKey>, PinnedRootTrust> trust) {
    var server = new AtomicReference<@Nullable CertifiedKey>();
    StandingRequest message;
    ManagedChannel channel;
    try {
      var unsigned = request.setEnrolment(enrolment).build();
      message = unsigned.hasRecovery() ? StandingSignature.sign(unsigned, identity) : unsigned;
      channel = trust.apply(server::set).connect(control, REPLY_MAX_BYTES);
    } catch (IdentityException | GeneralSecurityException e) {
      LOG.warn("cannot query other nodes for this node's membership status: {}", e.getMessage());
      return Optional.empty();
    }
    try {
      var reply =
          EnrolmentGrpc.newBlockingStub(channel)
              .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
              .standing(message);
      return Optional.ofNullable(server.get()).map(certificate -> new Standing(certificate, reply));
    } catch (StatusRuntimeException e) {
      LOG.debug("membership status query to {} failed: {}", control, e.getStatus());
      return Optional.empty();
    } finally {
      channel.shutdownNow();
    }
  }
}
