package io.swarmdns.raft.ratis;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;

/// A streaming call from the leader to a follower. Confined to the event loop of the follower's
/// connections.
final class RaftStream<Q, R> extends ClientCall.Listener<R> {
  private final ClientCall<Q, R> call;
  private final Consumer<R> responses;
  private final Consumer<Throwable> failures;
  private boolean isCancelled;
  private boolean awaitsResponse;
  private long silentSinceNanos;

  /// @param failures called if the stream ends for any reason other than [#cancel], including an
  ///   exception from `responses`
  RaftStream(
      ManagedChannel channel,
      MethodDescriptor<Q, R> method,
      Consumer<R> responses,
      Consumer<Throwable> failures) {
    this.responses = responses;
    this.failures = failures;
    // A restarted follower must be reached before it starts an election.
    channel.resetConnectBackoff();
    call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(this, new Metadata());
    call.request(1);
  }

  void send(Q request) {
    if (!awaitsResponse) {
      awaitsResponse = true;
      silentSinceNanos = System.nanoTime();
    }
    call.sendMessage(request);
  }

  /// Returns the age of the first request that was sent after the last response, or 0 if there is
  /// none.
  long silentNanos(long now) {
    return awaitsResponse ? now - silentSinceNanos : 0;
  }

  /// Ends the stream. No callback follows.
  void cancel() {
    isCancelled = true;
    call.cancel("the leader has closed the stream", null);
  }

  @Override
  public void onMessage(R response) {
    if (!isCancelled) {
      awaitsResponse = false;
      call.request(1);
      responses.accept(response);
    }
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    if (!isCancelled) {
      failures.accept(status.asException());
    }
  }
}
