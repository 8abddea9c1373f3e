package io.swarmdns.routing.relay;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.RelayGrpc;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.routing.pheromone.LoopUtilization;
import java.util.Collections;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledExecutorService;

/// The gRPC service on the peer port that answers queries relayed by other nodes. Thread-safe.
public final class RelayService extends RelayGrpc.RelayImplBase implements AutoCloseable {
  /// The maximum number of relay streams from one node. A node needs only one stream, but streams
  /// on its old connections may not have closed yet.
  private static final int STREAMS_PER_NODE_MAX = 4;

  private final RelayResponder responder;
  private final ScheduledExecutorService timer;
  private final RelayServiceCounters counters = new RelayServiceCounters();

  /// Maps each open stream to the enrolment ID of the calling node.
  private final ConcurrentMap<RelayRequestStream, String> streams = new ConcurrentHashMap<>();

  private volatile boolean draining;
  private boolean closed;

  /// @param coreShare the share of one CPU core that relayed queries may use; must be positive
  /// @param timer runs short, non-blocking tasks
  public RelayService(
      RelayedQueryHandler handler,
      LocalCopies local,
      double coreShare,
      LoopUtilization direct,
      ScheduledExecutorService timer) {
    if (!(coreShare > 0)) {
      throw new IllegalArgumentException(
          "the CPU share for relayed queries must be positive: " + coreShare);
    }
    this.timer = timer;
    responder =
        new RelayResponder(
            handler,
            local,
            new RelayLoadLimiter(coreShare, direct, System.nanoTime()),
            counters,
            System::nanoTime);
  }

  @Override
  public StreamObserver<RelayedQueries> exchange(StreamObserver<RelayedAnswers> answers) {
    var node = Caller.currentNode();
    if (node.isEmpty()) {
      return refused(
          answers,
          Status.PERMISSION_DENIED.withDescription("only cluster nodes may relay queries"));
    }
    String enrolment = node.get().enrolment();
    var stream =
        new RelayRequestStream(
            (ServerCallStreamObserver<RelayedAnswers>) answers,
            responder,
            () -> draining,
            timer,
            streams::remove);
    synchronized (this) {
      if (closed) {
        return refused(answers, Status.UNAVAILABLE.withDescription("this node is shutting down"));
      }
      if (Collections.frequency(streams.values(), enrolment) >= STREAMS_PER_NODE_MAX) {
        return refused(
            answers,
            Status.RESOURCE_EXHAUSTED.withDescription(
                "the caller has too many open relay streams"));
      }
      streams.put(stream, enrolment);
    }
    stream.begin();
    return stream;
  }

  private static StreamObserver<RelayedQueries> refused(
      StreamObserver<RelayedAnswers> answers, Status status) {
    answers.onError(status.asRuntimeException());
    return new DiscardingObserver();
  }

  /// Immediately notifies all peers whether this node is draining. Peers send no new queries to a
  /// draining node, but any queries that still arrive are answered.
  public void draining(boolean leaving) {
    draining = leaving;
    streams.keySet().forEach(RelayRequestStream::reportLoad);
  }

  public RelayServiceCounters counters() {
    return counters;
  }

  /// Ends all streams, so that the server does not wait for them when it shuts down.
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    streams.keySet().forEach(stream -> stream.end(Status.OK));
  }

  private static final class DiscardingObserver implements StreamObserver<RelayedQueries> {
    @Override
    public void onNext(RelayedQueries queries) {}

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onCompleted() {}
  }
}
