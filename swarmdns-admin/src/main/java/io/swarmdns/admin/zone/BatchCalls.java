package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.gossip.channel.Outlet;
import io.grpc.Context;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.admin.rpc.ZoneRouting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Answers batches: takes each apart by placement groups, and has the parts made here or by a node
/// that holds the group. Few are worked on at once, which bounds their memory; others wait.
/// Thread-safe.
public final class BatchCalls {
  private static final int ITEMS_MAX = 256;

  /// One is prepared while another is committed.
  private static final int TOGETHER = 2;

  private static final int WAITING_MAX = 64;

  /// Of all that are worked on or wait.
  private static final int BYTES_MAX = 32 << 20;

  /// How long a batch waits for the slowest node: one that hangs slows the work, and does not end
  /// it.
  private static final long LAG_MAX_MILLIS = 2_000;

  private static final long ELSEWHERE_MAX_SECONDS = 90;

  private final GroupDesks desks;
  private final RemoteGroupClient holders;
  private final ZonePlaces places;
  private final BatchItems items;
  private final Executor workers;
  private final CallExecutor calls;
  private final Semaphore bytes = new Semaphore(BYTES_MAX);
  private final Semaphore ofClients = new Semaphore(TOGETHER, true);

  /// Turns of their own: two nodes that hand parts to each other would else wait for ever.
  private final Semaphore ofNodes = new Semaphore(TOGETHER, true);

  public BatchCalls(
      GroupDesks desks,
      RemoteGroupClient holders,
      ZonePlaces places,
      BatchItems items,
      Executor workers) {
    this.desks = desks;
    this.holders = holders;
    this.places = places;
    this.items = items;
    this.workers = workers;
    calls = new CallExecutor(workers, WAITING_MAX, 0);
  }

  public void take(BatchRequest request, Outlet<BatchResult> outlet) {
    if (request.getItemsCount() > ITEMS_MAX) {
      throw Arguments.invalid(
          "a batch of " + request.getItemsCount() + " calls; it has " + ITEMS_MAX + " at most");
    }
    var _ =
        calls.run(
            outlet,
            () -> {
              // The turn is over by then: a client that does not read holds nobody up.
              for (var result : inTurn(request, outlet)) {
                outlet.sendPatiently(result);
              }
              outlet.end();
            });
  }

  private List<BatchResult> inTurn(BatchRequest request, Outlet<?> outlet) throws Exception {
    if (!bytes.tryAcquire(request.getSerializedSize())) {
      throw CallExecutor.tooBusy().asException();
    }
    var turns = ForwardedCallInterceptor.forwardedBy().isPresent() ? ofNodes : ofClients;
    turns.acquireUninterruptibly();
    try {
      // What is begun is seen through, also when the client goes.
      return outlet.isOver()
          ? List.of()
          : Context.current().fork().call(() -> answer(request.getItemsList()));
    } finally {
      turns.release();
      bytes.release(request.getSerializedSize());
    }
  }

  private List<BatchResult> answer(List<BatchItem> all) throws Exception {
    var groups =
        all.stream()
            .map(item ->
                ForwardedCallInterceptor.group()
                    .orElseGet(() -> ZoneRouting.group(places, BatchItems.request(item))))
            .toList();
    var parts = new HashMap<Integer, List<BatchItem>>();
    for (int i = 0; i < all.size(); i++) {
      parts.computeIfAbsent(groups.get(i), _ -> new ArrayList<>()).add(all.get(i));
    }
    var answers = new HashMap<Integer, Future<Iterator<BatchResult>>>();
    parts.forEach(
        (group, part) -> answers.put(group, beside(() -> ofGroup(group, part).iterator())));
    var results = new ArrayList<BatchResult>();
    for (int group : groups) {
      results.add(Objects.requireNonNull(answers.get(group)).get().next());
    }
    return results;
  }

  private List<BatchResult> ofGroup(int group, List<BatchItem> part) {
    try {
      return desks.find(group).isPresent() || ForwardedCallInterceptor.forwardedBy().isPresent()
          ? ForwardedCallInterceptor.withGroup(group).call(() -> here(desks.current(), part))
          : elsewhere(group, part);
    } catch (Exception e) {
      return Collections.nCopies(part.size(), BatchItems.alone(e));
    }
  }

  private List<BatchResult> here(GroupDesk desk, List<BatchItem> part) throws Exception {
    var begun = new ArrayList<Future<BatchResult>>();
    for (var item : part) {
      begun.add(
          BatchItems.changes(item)
              ? beside(() -> items.make(desk, item))
              : CompletableFuture.completedFuture(items.make(desk, item)));
      Thread.yield(); // other calls have the same few threads
    }
    var results = new ArrayList<BatchResult>();
    for (var result : begun) {
      results.add(result.get());
    }
    long index =
        results.stream()
            .flatMap(result -> result.getProgressList().stream())
            .mapToLong(progress -> progress.getCommitted().getIndex())
            .max()
            .orElse(0);
    if (index > 0) {
      var _ = desk.group().waits().awaitAll(index, LAG_MAX_MILLIS);
    }
    return results;
  }

  private List<BatchResult> elsewhere(int group, List<BatchItem> part) {
    return holders.call(
        group,
        admin -> {
          var results = new ArrayList<BatchResult>();
          admin
              .withDeadlineAfter(ELSEWHERE_MAX_SECONDS, TimeUnit.SECONDS)
              .batch(BatchRequest.newBuilder().addAllItems(part).build())
              .forEachRemaining(results::add);
          return results;
        });
  }

  private <T> Future<T> beside(Callable<T> work) {
    var task = new FutureTask<>(Context.current().wrap(work));
    workers.execute(task);
    return task;
  }
}
