package io.swarmdns.cluster.health;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.health.HealthNetwork.Watcher;
import io.swarmdns.authority.health.HealthTracker;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.HealthResultsGrpc;
import io.swarmdns.proto.HealthUpdate;
import io.swarmdns.proto.WatchHealthRequest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Streams this node's check results to any node of the cluster. The service accepts no results.
final class HealthResultsService extends HealthResultsGrpc.HealthResultsImplBase {
  private final HealthTracker tracker;
  private final Set<ResponseStream<HealthUpdate>> streams = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  HealthResultsService(HealthTracker tracker) {
    this.tracker = tracker;
  }

  @Override
  public void watch(WatchHealthRequest request, StreamObserver<HealthUpdate> observer) {
    var stream = new ResponseStream<>(observer);
    var caller = Caller.currentNode();
    if (caller.isEmpty()) {
      stream.fail(
          Status.PERMISSION_DENIED.withDescription("only nodes may read health check results"));
      return;
    }
    streams.add(stream);
    stream.onCancel(() -> streams.remove(stream));
    stream.onCancel(tracker.addWatcher(caller.get().name(), new StreamWatcher(stream)));
    if (isClosed) {
      close();
    }
  }

  /// Ends all streams, so that the other nodes take over this node's checks at once.
  void close() {
    isClosed = true;
    streams.forEach(ResponseStream::complete);
  }

  private record StreamWatcher(ResponseStream<HealthUpdate> stream) implements Watcher {
    @Override
    public boolean isReady() {
      return stream.isReady();
    }

    @Override
    public void send(HealthUpdate update) {
      stream.send(update);
    }
  }
}
