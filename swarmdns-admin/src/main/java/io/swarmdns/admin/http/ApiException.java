package io.swarmdns.admin.http;

import io.grpc.Status;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.proto.ApiError;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Ends an HTTP request with an error status and a message for the client.
public final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int status;

  private final transient ApiError error;

  public ApiException(int status, String reason) {
    this(status, code(status), reason);
  }

  private ApiException(int status, String code, String reason) {
    this(
        status,
        ApiError.newBuilder()
            .setError(reason)
            .setCode(code)
            .addProblems(TextProblem.newBuilder().setCode(code).setMessage(reason))
            .build());
  }

  private ApiException(int status, ApiError error) {
    super(error.getError(), null, false, false);
    this.status = status;
    this.error = error;
  }

  private static String code(int status) {
    return switch (status) {
      case 400, 405, 408, 415 -> "malformed";
      case 401 -> "unauthenticated";
      case 403 -> "not-allowed";
      case 404 -> "not-found";
      case 409 -> "conflict";
      case 412 -> "precondition";
      case 413 -> "too-large";
      case 422 -> "invalid";
      case 429 -> "rate-limited";
      case 502, 503 -> "unavailable";
      case 504 -> "outcome-unknown";
      default -> "internal";
    };
  }

  /// Returns a 422 error, for a request that is well-formed but cannot be carried out.
  public static ApiException invalid(String reason) {
    return new ApiException(422, reason);
  }

  public static ApiException invalid(String code, String reason) {
    return new ApiException(422, code, reason);
  }

  static ApiException of(Status failed) {
    if (failed.getCause() instanceof ChangesetRefused refusal) {
      return of(refusal.refused());
    }
    int status =
        switch (failed.getCode()) {
          case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 422;
          case NOT_FOUND -> 404;
          case ALREADY_EXISTS, ABORTED -> 409;
          case PERMISSION_DENIED -> 403;
          case UNAUTHENTICATED -> 401;
          case UNAVAILABLE, RESOURCE_EXHAUSTED, DEADLINE_EXCEEDED, CANCELLED, UNIMPLEMENTED -> 503;
          case OK, UNKNOWN, INTERNAL, DATA_LOSS -> 500;
        };
    return new ApiException(
        status, Objects.requireNonNullElse(failed.getDescription(), failed.getCode().toString()));
  }

  /// Converts the rejection of an edit to an HTTP error whose message has one line per problem.
  public static ApiException of(Refused refused) {
    int status =
        switch (refused.getKind()) {
          case NO_SUCH_ZONE -> 404;
          case ZONE_EXISTS -> 409;
          case PRECONDITION, SERIAL -> 412;
          case NOT_ALLOWED -> 403;
          case TOO_LARGE -> 413;
          case INTERNAL -> 500;
          case NO_LEADER, DISK_FULL, HEAP_FULL, OVERLOADED, STALE, MOVING -> 503;
          case MALFORMED,
              INVALID,
              FOLLOWS_FILE,
              NO_SUCH_SERIAL,
              OTHER_GROUP,
              EXPIRED,
              HAS_PRIMARY,
              GUARDED,
              KIND_UNSPECIFIED,
              UNRECOGNIZED ->
              422;
        };
    var text =
        refused.getProblemsList().stream()
            .map(ApiException::line)
            .collect(Collectors.joining("\n"));
    return new ApiException(
        status,
        ApiError.newBuilder()
            .setError(text)
            .setCode(FindingMessages.code(refused.getKind()))
            .setZone(refused.getOrigin())
            .addAllProblems(FindingMessages.completed(refused).getProblemsList())
            .build());
  }

  private static String line(TextProblem problem) {
    return (problem.getLine() == 0 ? "" : "line " + problem.getLine() + ": ")
        + problem.getMessage()
        + (problem.getAdvice().isEmpty() ? "" : "; " + problem.getAdvice());
  }

  public List<TextProblem> problems() {
    return error.getProblemsList();
  }

  public int status() {
    return status;
  }

  /// @param zone the zone in the request's path, or an empty string
  ApiError toMessage(String zone) {
    var message = ApiError.newBuilder().setZone(zone).mergeFrom(error).clearProblems();
    return message
        .addAllProblems(FindingMessages.inZone(message.getZone(), error.getProblemsList()))
        .build();
  }
}
