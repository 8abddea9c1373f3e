package io.swarmdns.gossip.membership;

import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.GossipFrame;
import io.swarmdns.proto.GossipGrpc;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// The gRPC service that receives gossip on the peer port. It is created before the server starts,
/// and rejects streams until a membership is attached.
public final class GossipService {
  /// The maximum number of gossip streams from one node. A node needs only one stream, but streams
  /// on its old connections may not have closed yet.
  private static final int STREAMS_PER_SUBJECT_MAX = 8;

  /// Receives each frame with the sender's identity from the connection's certificate. Called
  /// concurrently.
  @FunctionalInterface
  interface Receiver {
    void receive(CertifiedSubject sender, GossipFrame frame);
  }

  private final ConcurrentMap<String, Integer> streams = new ConcurrentHashMap<>();
  private final Set<Inbound> inbound = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Receiver receiver;

  /// Returns the service definition to register on the peer server.
  public ServerServiceDefinition definition() {
    return new Service().bindService();
  }

  void attach(Receiver newReceiver) {
    receiver = newReceiver;
  }

  /// Ends all streams, so that the server does not wait for them when it shuts down.
  void detach() {
    receiver = null;
    inbound.forEach(Inbound::end);
  }

  private final class Service extends GossipGrpc.GossipImplBase {
    @Override
    public StreamObserver<GossipFrame> exchange(StreamObserver<GossipFrame> answers) {
      Optional<CertifiedSubject> node = Caller.currentNode();
      if (node.isEmpty()) {
        return refused(
            answers,
            Status.PERMISSION_DENIED.withDescription("only cluster nodes may send gossip"));
      }
      if (receiver == null) {
        return refused(
            answers, Status.UNAVAILABLE.withDescription("gossip has not started on this node"));
      }
      String enrolment = node.get().enrolment();
      if (streams.merge(enrolment, 1, Integer::sum) > STREAMS_PER_SUBJECT_MAX) {
        release(enrolment);
        return refused(
            answers,
            Status.RESOURCE_EXHAUSTED.withDescription(
                "the caller has too many open gossip streams"));
      }
      Inbound stream = new Inbound(node.get(), answers);
      inbound.add(stream);
      return stream;
    }
  }

  private static StreamObserver<GossipFrame> refused(
      StreamObserver<GossipFrame> answers, Status status) {
    answers.onError(status.asRuntimeException());
    return new DiscardingObserver();
  }

  private void release(String enrolment) {
    streams.computeIfPresent(enrolment, (key, count) -> count <= 1 ? null : count - 1);
  }

  /// One incoming gossip stream. gRPC serializes the callbacks and terminates the stream once.
  private final class Inbound implements StreamObserver<GossipFrame> {
    private final CertifiedSubject sender;
    private final StreamObserver<GossipFrame> answers;
    private boolean ended;

    Inbound(CertifiedSubject sender, StreamObserver<GossipFrame> answers) {
      this.sender = sender;
      this.answers = answers;
    }

    @Override
    public void onNext(GossipFrame frame) {
      Receiver current = receiver;
      if (current != null) {
        current.receive(sender, frame);
      }
    }

    @Override
    public void onError(Throwable cause) {
      forget();
    }

    @Override
    public void onCompleted() {
      forget();
      end();
    }

    private void forget() {
      if (inbound.remove(this)) {
        release(sender.enrolment());
      }
    }

    synchronized void end() {
      if (!ended) {
        ended = true;
        answers.onCompleted();
      }
    }
  }

  private static final class DiscardingObserver implements StreamObserver<GossipFrame> {
    @Override
    public void onNext(GossipFrame frame) {}

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onCompleted() {}
  }
}
