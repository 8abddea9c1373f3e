package io.swarmdns.ctl.connect;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import java.net.ConnectException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Why a call has failed, and what may be done about it.
///
/// @param kind what the caller must assume
/// @param message names the node, and says what to do where that is known
public record AdminCallFailure(Kind kind, String message) {
  /// What a failure means for what was asked.
  public enum Kind {
    /// Nobody was reached, and trying again will not help before somebody has mended something.
    UNREACHABLE,
    /// Nobody was reached at present.
    NOT_SENT,
    /// The node found no leader, and did not make the change.
    NO_LEADER,
    /// The connection was lost, or the node gave no answer: what was asked may have been done.
    CONNECTION_LOST,
    /// The node has said no, and that a node of another role may say yes.
    WRONG_NODE,
    /// The node has said no.
    REFUSED,
    /// The node could not do it.
    SERVER_ERROR
  }

  /// Stands in the trailers of a refusal that is for this node alone.
  private static final Metadata.Key<String> TRY_OTHER_NODE_TRAILER =
      Metadata.Key.of("swarmdns-ask-another", Metadata.ASCII_STRING_MARSHALLER);

  /// Nodes of all versions put this into the status of a change that found no leader.
  private static final String NO_LEADER_TEXT = "no edits can be made now";

  /// Judges the failure of a call to an endpoint.
  public static AdminCallFailure of(Endpoint endpoint, StatusException failure) {
    Status status = failure.getStatus();
    if (status.getCode() == Status.Code.UNAVAILABLE
        && String.valueOf(status.getDescription()).contains(NO_LEADER_TEXT)) {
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
              "not allowed: " + description(status));
      case NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION, INVALID_ARGUMENT, OUT_OF_RANGE ->
          new AdminCallFailure(Kind.REFUSED, description(status));
      case UNIMPLEMENTED ->
          new AdminCallFailure(
              Kind.SERVER_ERROR,
              endpoint + " does not know this request: it runs an older version");
      case RESOURCE_EXHAUSTED, DATA_LOSS, OK ->
          new AdminCallFailure(Kind.SERVER_ERROR, endpoint + ": " + description(status));
    };
  }

  private static boolean isNodeSpecific(StatusException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null && trailers.containsKey(TRY_OTHER_NODE_TRAILER);
  }

  /// Nobody has answered the beginning of TLS: what was asked has not been sent.
  private static AdminCallFailure noTls(Endpoint endpoint) {
    return new AdminCallFailure(
        Kind.UNREACHABLE,
        endpoint
            + " does not answer as a node does: is that its port for swarmctl, 7530 unless"
            + " swarm.port says another? Queries go to port 53");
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
      // In TLS 1.3 a server judges the client's certificate after the handshake; before that it has
      // read nothing of what was asked.
      case SSLException e when isNoTls(String.valueOf(e.getMessage())) -> noTls(endpoint);
      case SSLException e -> new AdminCallFailure(Kind.UNREACHABLE, endpoint + ": " + tls(e));
      default -> null;
    };
  }

  /// In the JDK's words: silence, an end, and something else than TLS.
  private static boolean isNoTls(String message) {
    return message.contains("timed out")
        || message.contains("terminated the handshake")
        || message.contains("unrecognized SSL message");
  }

  private static String reason(ConnectException e) {
    String message = String.valueOf(e.getMessage());
    return message.contains("refused")
        ? "connection refused; does the node run?"
        : message.contains("timed out") ? "no answer in time" : message;
  }

  private static String tls(SSLException e) {
    String message = String.valueOf(e.getMessage());
    return message.contains("alert")
        ? "the node refuses this identity (%s); is it revoked, expired or of another swarm?"
            .formatted(message)
        : "TLS failed: " + message;
  }

  private static String description(Status status) {
    String text = status.getDescription();
    // Behind the first line gRPC tells of its own parts.
    return text == null ? status.getCode().name() : text.lines().findFirst().orElse("");
  }

  /// Whether the node may have done what it was asked for.
  public boolean isOutcomeUnknown() {
    return kind == Kind.CONNECTION_LOST;
  }

  /// Whether another node, or the same one later, may do better.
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
