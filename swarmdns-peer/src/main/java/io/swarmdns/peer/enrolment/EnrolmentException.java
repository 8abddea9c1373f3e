package io.swarmdns.peer.enrolment;

import io.grpc.Status;

/// Fails an enrolment request with a gRPC status. This exception never leaves the package.
final class EnrolmentException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Status status;

  EnrolmentException(Status status) {
    super(status.getDescription(), null, false, false);
    this.status = status;
  }

  static EnrolmentException malformed(String text) {
    return new EnrolmentException(Status.INVALID_ARGUMENT.withDescription(text));
  }

  static EnrolmentException denied(String text) {
    return new EnrolmentException(Status.PERMISSION_DENIED.withDescription(text));
  }

  /// Creates a temporary failure, after which the client tries the next member or retries later.
  static EnrolmentException deferred(String text) {
    return new EnrolmentException(Status.UNAVAILABLE.withDescription(text));
  }

  static EnrolmentException of(EnrolmentHandler.Refusal refusal) {
    Status.Code code =
        switch (refusal) {
          case UNKNOWN_TOKEN, OTHER_NAME, REVOKED_KEY -> Status.Code.PERMISSION_DENIED;
          case EXPIRED_TOKEN, USED_TOKEN -> Status.Code.FAILED_PRECONDITION;
          case NAME_TAKEN -> Status.Code.ALREADY_EXISTS;
          // UNAVAILABLE makes the client try the next address in its token.
          case NOT_AN_ISSUER, NO_QUORUM -> Status.Code.UNAVAILABLE;
        };
    return new EnrolmentException(code.toStatus().withDescription(refusal.text()));
  }

  Status status() {
    return status;
  }
}
