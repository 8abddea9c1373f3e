package io.swarmdns.cluster.stats;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.PeerStatisticsGrpc;
import io.swarmdns.proto.TargetCredits;
import io.swarmdns.proto.UsageAccepted;
import io.swarmdns.proto.UsageChunk;
import io.swarmdns.proto.UsageHandOver;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.usage.UsageKeys;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// Serves this node's statistics to the other nodes.
public final class StatisticsService extends PeerStatisticsGrpc.PeerStatisticsImplBase {
  private static final int CONCURRENT_CALLS_MAX = 32;
  private static final int BUFFERED_CHUNKS_MAX = 10;
  private static final Executor AFTER_HAND_OVER =
      CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES);

  private final String node;
  private final NodeStatistics statistics;
  private final Executor workers;
  private final Semaphore calls = new Semaphore(CONCURRENT_CALLS_MAX);

  /// The chunks of the running hand-overs, by sender. They are merged together, because each merge
  /// scans all zones.
  private final Map<String, List<UsageChunk>> buffered = new ConcurrentHashMap<>();

  public StatisticsService(String node, NodeStatistics statistics, Executor workers) {
    this.node = node;
    this.statistics = statistics;
    this.workers = workers;
  }

  @Override
  public void read(NodeReportRequest request, StreamObserver<NodeReport> observer) {
    respond(observer, _ -> statistics.report(request).setNode(node).build());
  }

  @Override
  public void handOver(UsageHandOver request, StreamObserver<UsageAccepted> observer) {
    respond(
        observer,
        sender -> {
          adopt(sender.enrolment(), request);
          if (request.hasObservation()) {
            statistics.observation.addHandedOver(sender.enrolment(), request.getObservation());
          }
          return UsageAccepted.getDefaultInstance();
        });
  }

  private void adopt(String sender, UsageHandOver request) {
    var chunks =
        Stream.concat(
                buffered.getOrDefault(sender, List.of()).stream(), Stream.of(request.getChunk()))
            .toList();
    if (request.hasChunk() && chunks.size() < BUFFERED_CHUNKS_MAX) {
      buffered.put(sender, chunks);
      AFTER_HAND_OVER.execute(() -> buffered.remove(sender, chunks));
    } else {
      buffered.remove(sender);
      statistics.times.adopt(new UsageKeys(request.getSeed()), chunks);
    }
  }

  @Override
  public void credit(TargetCredits request, StreamObserver<UsageAccepted> observer) {
    respond(
        observer,
        _ -> {
          statistics.aliases.credit(request.getCreditsList());
          return UsageAccepted.getDefaultInstance();
        });
  }

  private <R> void respond(StreamObserver<R> observer, Function<CertifiedSubject, R> handler) {
    var sender = Caller.currentNode();
    var responses = new ResponseStream<>(observer);
    if (sender.isEmpty()) {
      responses.fail(
          Status.PERMISSION_DENIED.withDescription("only cluster nodes may call this service"));
    } else if (!statistics.isAvailable() || !calls.tryAcquire()) {
      responses.fail(
          Status.UNAVAILABLE.withDescription("the statistics of this node are disabled or busy"));
    } else {
      workers.execute(() -> {
        try {
          responses.complete(handler.apply(sender.get()));
        } catch (RuntimeException e) {
          responses.fail(Status.fromThrowable(e).withDescription(ExceptionText.of(e)));
        } finally {
          calls.release();
        }
      });
    }
  }
}
