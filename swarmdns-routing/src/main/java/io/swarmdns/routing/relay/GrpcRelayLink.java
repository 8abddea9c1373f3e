package io.swarmdns.routing.relay;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.swarmdns.peer.channel.ChannelLoop;
import io.swarmdns.proto.RelayGrpc;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A [RelayLink] over a gRPC stream, on a connection that belongs to the relay thread.
final class GrpcRelayLink
    implements RelayLink, ClientResponseObserver<RelayedQueries, RelayedAnswers> {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcRelayLink.class);

  /// The link stops being ready when this many bytes are buffered because the peer is not reading.
  private static final int UNSENT_MAX_BYTES = 1 << 20;

  private final ChannelLoop loop;
  private final RelayPeer peer;
  private final Listener events;
  private @Nullable ClientCallStreamObserver<RelayedQueries> call;
  private boolean ended;

  private GrpcRelayLink(ChannelLoop loop, RelayPeer peer, Listener events) {
    this.loop = loop;
    this.peer = peer;
    this.events = events;
  }

  static RelayLink open(ChannelLoop loop, RelayPeer peer, Listener events) {
    var link = new GrpcRelayLink(loop, peer, events);
    var channel = loop.channels().toNode(peer.name(), peer.address());
    var _ = RelayGrpc.newStub(channel).withOnReadyThreshold(UNSENT_MAX_BYTES).exchange(link);
    return link;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<RelayedQueries> started) {
    call = started;
  }

  private ClientCallStreamObserver<RelayedQueries> call() {
    return Objects.requireNonNull(call, "the relay call has not started");
  }

  @Override
  public boolean isReady() {
    return call().isReady();
  }

  @Override
  public void send(RelayedQueries queries) {
    call().onNext(queries);
  }

  /// Closes the link and its connection, so that the next link does not inherit a broken
  /// connection.
  @Override
  public void close() {
    ended = true;
    loop.channels().disconnect(Optional.of(peer.name()), peer.address());
  }

  @Override
  public void onNext(RelayedAnswers answers) {
    onLoop(() -> events.received(answers));
  }

  @Override
  public void onError(Throwable failure) {
    ended(String.valueOf(failure.getMessage()));
  }

  @Override
  public void onCompleted() {
    ended("the peer closed the stream");
  }

  private void ended(String reason) {
    onLoop(() -> {
      LOG.debug("the relay link to {} has closed: {}", peer.name(), reason);
      close();
      events.ended();
    });
  }

  /// Queues a callback on the relay thread. When there is no connection, gRPC may invoke callbacks
  /// on other threads, or before [#open] has returned.
  private void onLoop(Runnable event) {
    try {
      loop.run(() -> {
        if (!ended) {
          event.run();
        }
      });
    } catch (RejectedExecutionException e) {
      // The node is stopping, and all pending queries have already completed.
    }
  }
}
