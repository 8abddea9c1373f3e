package io.swarmdns.admin.zone.batch;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Handles batch calls. Splits each batch by placement group, and runs each part on this node or on
/// a node that holds the group. Only a few batches run concurrently, which limits memory use; the
/// others wait. Thread-safe.
public final class BatchHandler {
  private static final int ITEMS_MAX = 256;

  /// Two, so that one batch can be prepared while another is being committed.
  private static final int CONCURRENT_MAX = 2;

  private static final int WAITING_MAX = 64;

  /// The maximum total size of all running and waiting batches.
  private static final int BYTES_MAX = 32 << 20;

  /// How long a batch waits for the slowest node to apply its changes. A hung node therefore slows
  /// batches down, but does not stop them.
  private static final long LAG_MAX_MILLIS = 2_000;

  private static final long FORWARD_TIMEOUT_SECONDS = 90;

  private final AdminContext context;
  private final GroupHandlerRegistry groupHandlers;
  private final BatchItemHandler items;
  private final CallExecutor calls;
  private final Semaphore bytes = new Semaphore(BYTES_MAX);
  private final Semaphore clientPermits = new Semaphore(CONCURRENT_MAX, true);

  /// Separate permits for forwarded batches, because two nodes that forward parts to each other
  /// would otherwise deadlock.
  private final Semaphore nodePermits = new Semaphore(CONCURRENT_MAX, true);

  public BatchHandler(
      AdminContext context, GroupHandlerRegistry groupHandlers, BatchItemHandler items) {
    this.context = context;
    this.groupHandlers = groupHandlers;
    this.items = items;
    calls = new CallExecutor(context.workers(), WAITING_MAX, 0);
  }

  public void handle(BatchRequest request, ResponseStream<BatchResult> responses) {
    if (request.getItemsCount() > ITEMS_MAX) {
      throw Arguments.invalid(
          "the batch contains " + request.getItemsCount() + " calls; the limit is " + ITEMS_MAX);
    }
    calls.run(
        responses,
        () -> {
          // The permit is released before the results are sent, so that a slow client does not
          // delay other batches.
          try (var memory = items.operations().replies().open(Caller.current())) {
            var results =
                new ArrayDeque<>(charged(request, runWithPermit(request, responses), memory));
            while (!results.isEmpty()) {
              responses.sendBlocking(results.remove());
            }
          }
          responses.complete();
        });
  }

  /// Reserves memory for the results of the reading items. If they do not fit, the client must
  /// repeat these items individually. The results of changes are always kept.
  private static List<BatchResult> charged(
      BatchRequest request, List<BatchResult> results, ReplyBudget.Reservation memory) {
    var reads =
        IntStream.range(0, results.size())
            .filter(i -> !BatchItemHandler.isChange(request.getItems(i)))
            .boxed()
            .toList();
    try {
      memory.resize(reads.stream().mapToLong(i -> results.get(i).getSerializedSize()).sum());
      return results;
    } catch (StatusRuntimeException e) {
      var remaining = new ArrayList<>(results);
      reads.forEach(i -> remaining.set(i, BatchItemHandler.retryIndividually(e)));
      return remaining;
    }
  }

  private List<BatchResult> runWithPermit(BatchRequest request, ResponseStream<?> responses)
      throws Exception {
    if (!bytes.tryAcquire(request.getSerializedSize())) {
      throw CallExecutor.tooBusy().asException();
    }
    var permits = ForwardedCallInterceptor.forwardedBy().isPresent() ? nodePermits : clientPermits;
    permits.acquireUninterruptibly();
    try {
      // A batch that has started runs to completion, even if the client disconnects.
      return responses.isClosed()
          ? List.of()
          : Context.current().fork().call(() -> runAll(request.getItemsList()));
    } finally {
      permits.release();
      bytes.release(request.getSerializedSize());
    }
  }

  private List<BatchResult> runAll(List<BatchItem> all) throws Exception {
    var forwardedGroup = ForwardedCallInterceptor.group();
    var groups =
        all.stream().map(item -> forwardedGroup.orElseGet(() -> items.group(item))).toList();
    var parts = new HashMap<Integer, List<BatchItem>>();
    for (int i = 0; i < all.size(); i++) {
      parts.computeIfAbsent(groups.get(i), _ -> new ArrayList<>()).add(all.get(i));
    }
    var answers = new HashMap<Integer, Future<Iterator<BatchResult>>>();
    parts.forEach(
        (group, part) -> answers.put(group, runAsync(() -> runInGroup(group, part).iterator())));
    var results = new ArrayList<BatchResult>();
    for (int group : groups) {
      results.add(Objects.requireNonNull(answers.get(group)).get().next());
    }
    return results;
  }

  private List<BatchResult> runInGroup(int group, List<BatchItem> part) {
    try {
      return groupHandlers.find(group).isPresent()
              || ForwardedCallInterceptor.forwardedBy().isPresent()
          ? ForwardedCallInterceptor.withGroup(group)
              .call(() -> runLocally(groupHandlers.current(), part))
          : forward(group, part);
    } catch (Exception e) {
      return Collections.nCopies(part.size(), BatchItemHandler.retryIndividually(e));
    }
  }

  private List<BatchResult> runLocally(GroupHandlers handlers, List<BatchItem> part)
      throws Exception {
    var pending = new ArrayList<Future<BatchResult>>();
    for (var item : part) {
      pending.add(
          BatchItemHandler.isChange(item)
              ? runAsync(() -> items.run(handlers, item))
              : CompletableFuture.completedFuture(items.run(handlers, item)));
      Thread.yield(); // Let other calls run, because they share the same few threads.
    }
    var results = new ArrayList<BatchResult>();
    for (var result : pending) {
      results.add(result.get());
    }
    long index =
        results.stream()
            .flatMap(result -> result.getProgressList().stream())
            .mapToLong(progress -> progress.getCommitted().getIndex())
            .max()
            .orElse(0);
    if (index > 0) {
      var _ = handlers.group().waits().awaitAll(index, LAG_MAX_MILLIS);
    }
    return results;
  }

  private List<BatchResult> forward(int group, List<BatchItem> part) {
    return context
        .remoteGroupsForChanges()
        .call(
            group,
            admin -> {
              var results = new ArrayList<BatchResult>();
              admin
                  .withDeadlineAfter(FORWARD_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .batch(BatchRequest.newBuilder().addAllItems(part).build())
                  .forEachRemaining(results::add);
              return results;
            });
  }

  private <T> Future<T> runAsync(Callable<T> work) {
    var task = new FutureTask<>(Context.current().wrap(work));
    context.workers().execute(task);
    return task;
  }
}
