package io.swarmdns.gossip.identity;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.StandingReply;
import io.swarmdns.proto.StandingRequest;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks nodes whether an enrolment was revoked, and what time it is, without showing a certificate:
/// who was removed, or has a wrong clock, is refused by its peers before it can ask for the reason.
public final class NodeStatusClient {
  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final int REPLY_MAX_BYTES = 1024;
  private static final Logger LOG = LoggerFactory.getLogger(NodeStatusClient.class);

  private final byte[] fingerprint;
  private final ByteString enrolment;
  private final InstantSource clock;

  /// What one node says.
  ///
  /// @param node its name, as its certificate says
  public record RevocationStatus(String node, boolean revoked) {}

  /// @param root the swarm's: only its nodes are believed
  /// @param enrolment 32 hexadecimal digits
  public NodeStatusClient(X509Certificate root, String enrolment, InstantSource clock) {
    this.fingerprint = ClusterId.fingerprint(root);
    this.enrolment = ByteString.copyFrom(HexFormat.of().parseHex(enrolment));
    this.clock = clock;
  }

  /// A node's clock.
  ///
  /// @param offset of the clock here; negative: it is behind
  public record ClockOffset(String node, Duration offset) {}

  /// Blocks, for a few seconds at most. Empty when no node of the swarm answers there.
  ///
  /// @param control the node's control port
  public Optional<RevocationStatus> query(HostPort control) {
    return query(
        control,
        server -> new PinnedRootTrust(fingerprint, clock, server),
        (server, reply) -> Optional.of(new RevocationStatus(server.name(), reply.getRevoked())));
  }

  /// Asks for the time, and answers as [#query] does. Neither machine's clock need be right for
  /// that.
  public Optional<ClockOffset> clock(HostPort control) {
    Instant asked = clock.instant();
    return query(
        control,
        server -> PinnedRootTrust.ignoringValidity(fingerprint, server),
        (server, reply) -> {
          if (reply.getTimeMillis() == 0) {
            return Optional.empty();
          }
          Instant then = asked.plus(Duration.between(asked, clock.instant()).dividedBy(2));
          Instant there = Instant.ofEpochMilli(reply.getTimeMillis());
          return Optional.of(new ClockOffset(server.name(), Duration.between(then, there)));
        });
  }

  private <T> Optional<T> query(
      HostPort control,
      Function<Consumer<CertifiedSubject>, PinnedRootTrust> trust,
      BiFunction<CertifiedSubject, StandingReply, Optional<T>> answer) {
    var server = new AtomicReference<@Nullable CertifiedSubject>();
    ManagedChannel channel;
    try {
      channel = trust.apply(server::set).connect(control, REPLY_MAX_BYTES);
    } catch (IdentityException e) {
      LOG.warn("nobody can be asked how this node stands: {}", e.getMessage());
      return Optional.empty();
    }
    try {
      var reply =
          EnrolmentGrpc.newBlockingStub(channel)
              .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
              .standing(StandingRequest.newBuilder().setEnrolment(enrolment).build());
      return Optional.ofNullable(server.get()).flatMap(subject -> answer.apply(subject, reply));
    } catch (StatusRuntimeException e) {
      LOG.debug("{} does not say how this node stands: {}", control, e.getStatus());
      return Optional.empty();
    } finally {
      channel.shutdownNow();
    }
  }
}
