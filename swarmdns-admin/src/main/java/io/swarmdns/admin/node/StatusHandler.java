package io.swarmdns.admin.node;

import io.grpc.Status;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.dnssec.operator.PendingSteps;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemList;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Returns the cluster status, either once or as a stream of updates. Streams are polled twice per
/// second and share a cached report.
public final class StatusHandler {
  /// The maximum number of concurrent status streams.
  static final int WATCHERS_MAX = 100;

  private static final Logger LOG = LoggerFactory.getLogger(StatusHandler.class);
  private static final long TICK_MILLIS = 500;
  private static final int TICKS_UNCHANGED_MAX = 10;

  /// The maximum age of the report that the status streams share. It must be shorter than the
  /// polling interval.
  private static final long CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS / 2);

  private final AdminContext context;
  private final StatusReport report;
  private final Semaphore permits = new Semaphore(WATCHERS_MAX);
  private @Nullable SwarmStatus last;
  private long lastNanos;

  public StatusHandler(
      AdminContext context,
      GroupHandlerRegistry groups,
      StatusSources sources,
      IssuerStore issuer,
      Supplier<List<Problem>> stalledMoves) {
    this.context = context;
    report =
        new StatusReport(
            context,
            context.nodes(),
            groups,
            sources,
            new StatusWarnings(
                context, sources.clocks(), new IssuerHandler(context, issuer), stalledMoves),
            new ProblemList(),
            context.clock().monotonic().millis());
  }

  public SwarmStatus get() {
    return withPending(report.build(), ZoneVisibility.ofCaller(context)::isInScope);
  }

  /// Adds the pending steps of the selected zones. Even a count must not reveal hidden zones.
  private SwarmStatus withPending(SwarmStatus status, Predicate<ZoneId> isSelected) {
    var locator = context.locator();
    var pending =
        new PendingSteps(context.clusterSettings(), context.clock().instant())
            .summary(isSelected.and(zone -> locator.groupOf(zone).isPresent()));
    return status.toBuilder().setPending(pending).build();
  }

  /// Returns the problems of the status, the most severe first.
  public List<Problem> problems() {
    return report.problems();
  }

  private synchronized SwarmStatus cachedStatus() {
    var now = last;
    if (now == null || System.nanoTime() - lastNanos > CACHE_NANOS) {
      now = withPending(report.build(), _ -> true);
      last = now;
      lastNanos = System.nanoTime();
    }
    return now;
  }

  /// Streams status updates until the client cancels the call.
  public void watch(ResponseStream<SwarmStatus> responses) {
    var visibility = ZoneVisibility.ofCaller(context);
    if (!permits.tryAcquire()) {
      responses.fail(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "this node has reached its limit of "
                  + WATCHERS_MAX
                  + " status streams; connect to another node"));
      return;
    }
    var watch = new Subscription(responses, visibility);
    ScheduledFuture<?> ticking =
        context
            .timer()
            .scheduleWithFixedDelay(watch::pollAsync, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    responses.onCancel(() -> {
      ticking.cancel(false);
      permits.release();
    });
  }

  /// The status stream of one client.
  private final class Subscription {
    private final ResponseStream<SwarmStatus> responses;
    private final ZoneVisibility visibility;
    private SwarmStatus lastSent = SwarmStatus.getDefaultInstance();
    private int unchangedTicks;

    Subscription(ResponseStream<SwarmStatus> responses, ZoneVisibility visibility) {
      this.responses = responses;
      this.visibility = visibility;
    }

    void pollAsync() {
      try {
        context.workers().execute(this::poll);
      } catch (RejectedExecutionException e) {
        // The workers are overloaded. Skip this update; the next tick tries again.
      }
    }

    private synchronized void poll() {
      if (!responses.isReady()) {
        return;
      }
      try {
        var now =
            visibility.scope().all()
                ? cachedStatus()
                : withPending(cachedStatus(), visibility::isInScope);
        var comparable = withoutAges(now);
        if (!comparable.equals(lastSent) || ++unchangedTicks >= TICKS_UNCHANGED_MAX) {
          lastSent = comparable;
          unchangedTicks = 0;
          responses.send(now);
        }
      } catch (RuntimeException e) {
        LOG.error("cannot build the status report", e);
        responses.fail(CallExecutor.status(e));
      }
    }
  }

  /// Clears the fields that differ in every report, so that they alone do not trigger an update.
  private static SwarmStatus withoutAges(SwarmStatus status) {
    var comparable = status.toBuilder().clearQueries().clearJobs();
    comparable.getNodesBuilderList().forEach(node -> node.clearLastHeardMillisAgo());
    return comparable.build();
  }
}
