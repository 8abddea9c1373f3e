package io.swarmdns.server.it.access;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitReply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Checks whether a caller is authorized for a gRPC method, by sending one request and examining
/// the first reply. Errors that are unrelated to authorization count as access.
///
/// @param status the final status of the call, or OK if a reply arrived
/// @param reply the first reply
record AccessProbe(Status status, Optional<Object> reply) {
  private static final int ANSWER_MAX_SECONDS = 30;

  static <Q, R> AccessProbe call(Channel channel, MethodDescriptor<Q, R> method, Q message)
      throws Exception {
    var options = CallOptions.DEFAULT.withDeadlineAfter(ANSWER_MAX_SECONDS, TimeUnit.SECONDS);
    var call = channel.newCall(method, options);
    var answer = new CompletableFuture<AccessProbe>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(R reply) {
            answer.complete(new AccessProbe(Status.OK, Optional.of(reply)));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            answer.complete(new AccessProbe(status, Optional.empty()));
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(message);
    call.halfClose();
    var knock = answer.get();
    call.cancel("the probe is complete", null);
    return knock;
  }

  /// @throws AssertionError if the method is not implemented or the call timed out
  boolean isAllowed() {
    return switch (status.getCode()) {
      case PERMISSION_DENIED, UNAUTHENTICATED, UNAVAILABLE -> false;
      case UNIMPLEMENTED, DEADLINE_EXCEEDED -> throw new AssertionError(status.toString());
      default -> refused().filter(kind -> kind == Refused.Kind.NOT_ALLOWED).isEmpty();
    };
  }

  private Optional<Refused.Kind> refused() {
    return reply.flatMap(message ->
        switch (message) {
          case EditProgress edit when edit.hasRefused() -> Optional.of(edit.getRefused().getKind());
          case PlanPiece plan when plan.hasRefused() -> Optional.of(plan.getRefused().getKind());
          case SubmitReply edit when edit.hasRefused() -> Optional.of(edit.getRefused().getKind());
          default -> Optional.empty();
        });
  }

  /// Returns whether the connection itself was rejected, so that the call never reached a handler.
  boolean isConnectionRejected() {
    return status.getCode() == Status.Code.UNAVAILABLE;
  }
}
