package io.swarmdns.admin.http;

import io.grpc.Status;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.Objects;
import java.util.stream.Collectors;

/// Ends an HTTP request with an error status and a message for the client.
public final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int status;

  public ApiException(int status, String reason) {
    super(reason, null, false, false);
    this.status = status;
  }

  /// Returns a 422 error, for a request that is well-formed but cannot be carried out.
  public static ApiException invalid(String reason) {
    return new ApiException(422, reason);
  }

  static ApiException of(Status failed) {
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
    return new ApiException(
        status,
        refused.getProblemsList().stream()
            .map(ApiException::line)
            .collect(Collectors.joining("\n")));
  }

  private static String line(TextProblem problem) {
    return (problem.getLine() == 0 ? "" : "line " + problem.getLine() + ": ")
        + problem.getMessage()
        + (problem.getAdvice().isEmpty() ? "" : "; " + problem.getAdvice());
  }

  public int status() {
    return status;
  }
}
