package io.swarmdns.ctl.connect;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Refused;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// A classified failure of an admin call.
///
/// @param kind determines whether the request may have been executed and whether to retry
/// @param message the error text, with the node and a remedy where they are known
public record AdminCallFailure(Kind kind, String message) {
  /// The consequence of a failure for the request.
  public enum Kind {
    /// The node is unreachable, and a retry will not help until an operator fixes the cause.
    UNREACHABLE,
    /// The connection could not be established, so the request was not sent. A retry may succeed.
    NOT_SENT,
    /// The node could not find a leader, so the change was not made.
    NO_LEADER,
    /// The connection was lost or the node did not respond. The request may have been executed.
    CONNECTION_LOST,
    /// The node rejected the request, but a node with another role may accept it.
    WRONG_NODE,
    /// The node rejected the request.
    REFUSED,
    /// The node failed to execute the request.
    SERVER_ERROR
  }

  /// The gRPC trailer with which a node indicates that another node might accept the rejected
  /// request.
  private static final Metadata.Key<String> TRY_OTHER_NODE_TRAILER =
      Metadata.Key.of("swarmdns-ask-another", Metadata.ASCII_STRING_MARSHALLER);

  /// The trailer with the [Refused.Kind] of a rejected change.
  private static final Metadata.Key<String> REFUSAL_TRAILER =
      Metadata.Key.of("swarmdns-refusal", Metadata.ASCII_STRING_MARSHALLER);

  /// Nodes of earlier releases send no trailer, and report a missing leader with this text.
  private static final String NO_LEADER_TEXT = "no edits can be made now";

  private static final String IDENTITY_REJECTED = "the node rejected this identity";

  /// Whether the message of a failure reports that a node has rejected the client certificate.
  public static boolean isIdentityRejection(String message) {
    return message.contains(IDENTITY_REJECTED);
  }

  /// Condenses the failures of one call at several nodes. If a node has rejected the identity, that
  /// failure comes first, and lost connections are omitted: a node that rejects the identity closes
  /// the connection, and some systems then discard its TLS alert.
  public static List<AdminCallFailure> condense(List<AdminCallFailure> failures) {
    var rejection = failures.stream().filter(each -> isIdentityRejection(each.message)).findFirst();
    if (rejection.isEmpty()) {
      return failures;
    }
    var others =
        failures.stream()
            .filter(
                each -> each.kind != Kind.CONNECTION_LOST && !isIdentityRejection(each.message));
    return Stream.concat(rejection.stream(), others).toList();
  }

  /// Classifies the failure of a call to an endpoint.
  public static AdminCallFailure of(Endpoint endpoint, StatusException failure) {
    Status status = failure.getStatus();
    if (status.getCode() == Status.Code.UNAVAILABLE
        && Optional.ofNullable(failure.getTrailers())
            .map(trailers -> trailers.get(REFUSAL_TRAILER))
            .map(Refused.Kind.NO_LEADER.name()::equals)
            .orElseGet(() -> description(status).contains(NO_LEADER_TEXT))) {
      return new AdminCallFailure(Kind.NO_LEADER, endpoint + ": " + description(status));
    }
    return switch (status.getCode()) {
      case UNAVAILABLE, CANCELLED, UNKNOWN, INTERNAL, ABORTED, DEADLINE_EXCEEDED ->
          connection(endpoint, status);
      case UNAUTHENTICATED ->
          new AdminCallFailure(
              Kind.REFUSED, endpoint + " does not accept this identity: " + description(status));
      case PERMISSION_DENIED ->
          new AdminCallFailure(
              isNodeSpecific(failure) ? Kind.WRONG_NODE : Kind.REFUSED,
              "permission denied: " + description(status));
      case NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION, INVALID_ARGUMENT, OUT_OF_RANGE ->
          new AdminCallFailure(Kind.REFUSED, description(status));
      case UNIMPLEMENTED ->
          new AdminCallFailure(
              Kind.SERVER_ERROR,
              endpoint + " does not support this request because it runs an older version");
      case RESOURCE_EXHAUSTED, DATA_LOSS, OK ->
          new AdminCallFailure(Kind.SERVER_ERROR, endpoint + ": " + description(status));
    };
  }

  private static boolean isNodeSpecific(StatusException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null && trailers.containsKey(TRY_OTHER_NODE_TRAILER);
  }

  /// Returns the failure for a server that did not complete the TLS handshake. The request was not
  /// sent.
  private static AdminCallFailure noTls(Endpoint endpoint) {
    return new AdminCallFailure(
        Kind.UNREACHABLE,
        endpoint
            + " did not respond as a SwarmDNS node; check that this is the node's"
            + " control port (swarm.port, 7530 by default) and not its DNS port");
  }

  private static AdminCallFailure connection(Endpoint endpoint, Status status) {
    for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
      AdminCallFailure known = fromCause(endpoint, cause);
      if (known != null) {
        return known;
      }
    }
    return new AdminCallFailure(Kind.CONNECTION_LOST, endpoint + ": " + description(status));
  }

  private static @Nullable AdminCallFailure fromCause(Endpoint endpoint, Throwable cause) {
    return switch (cause) {
      case NodeTrustManager.UntrustedServer e ->
          new AdminCallFailure(Kind.UNREACHABLE, endpoint + " " + e.getMessage());
      case UnknownHostException _ ->
          new AdminCallFailure(Kind.UNREACHABLE, endpoint + ": no such host");
      case ConnectException e -> new AdminCallFailure(Kind.NOT_SENT, endpoint + ": " + reason(e));
      // In TLS 1.3, the server verifies the client certificate after the client has finished the
      // handshake, but before reading the request. A TLS error therefore means that the request was
      // not executed.
      case SSLException e when isNoTls(String.valueOf(e.getMessage())) -> noTls(endpoint);
      case SSLException e -> new AdminCallFailure(Kind.UNREACHABLE, endpoint + ": " + tls(e));
      default -> null;
    };
  }

  /// Matches the JDK's messages for a handshake timeout, a closed connection and a non-TLS
  /// response.
  private static boolean isNoTls(String message) {
    return message.contains("timed out")
        || message.contains("terminated the handshake")
        || message.contains("unrecognized SSL message");
  }

  private static String reason(ConnectException e) {
    String message = String.valueOf(e.getMessage());
    return message.contains("refused")
        ? "connection refused; check that the node is running"
        : message.contains("timed out") ? "connection timed out" : message;
  }

  private static String tls(SSLException e) {
    String message = String.valueOf(e.getMessage());
    return message.contains("alert")
        ? (IDENTITY_REJECTED
                + " (%s); it may be"
                + " revoked, expired or issued by another cluster")
            .formatted(message)
        : "TLS connection failed: " + message;
  }

  private static String description(Status status) {
    String text = status.getDescription();
    // The lines after the first contain gRPC internals.
    return text == null ? status.getCode().name() : text.lines().findFirst().orElse("");
  }

  /// Whether the node may have executed the request.
  public boolean isOutcomeUnknown() {
    return kind == Kind.CONNECTION_LOST;
  }

  /// Whether a retry, on another node or later on the same node, may succeed.
  public boolean isRetryable() {
    return switch (kind) {
      case UNREACHABLE, NOT_SENT, NO_LEADER, CONNECTION_LOST, WRONG_NODE -> true;
      case REFUSED, SERVER_ERROR -> false;
    };
  }

  public CommandFailure toFailure() {
    var code =
        switch (kind) {
          case UNREACHABLE, NOT_SENT, NO_LEADER, CONNECTION_LOST -> ExitCode.UNREACHABLE;
          case WRONG_NODE, REFUSED -> ExitCode.REFUSED;
          case SERVER_ERROR -> ExitCode.FAILED;
        };
    return new CommandFailure(code, message);
  }
}
