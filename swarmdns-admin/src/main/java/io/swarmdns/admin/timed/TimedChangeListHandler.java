package io.swarmdns.admin.timed;

import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedChangeList;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Lists the timed changes of one zone or of all placement groups. A forwarded call lists only one
/// group. Blocks.
public record TimedChangeListHandler(
    AdminContext context, GroupHandlerRegistry groups, ReplyBudget replies) {
  private static final int CHUNK_BYTES = 256 << 10;

  /// After this time, the steps of a placement group are previewed without the other nodes.
  private static final Duration FORECAST_TIMEOUT = Duration.ofSeconds(2);

  public void list(
      Actor actor, ListTimedChangesRequest request, ResponseStream<TimedChangeList> responses)
      throws InterruptedException {
    try (var memory = replies.open(Caller.current())) {
      list(actor, request, responses, memory);
    }
  }

  private void list(
      Actor actor,
      ListTimedChangesRequest request,
      ResponseStream<TimedChangeList> responses,
      ReplyBudget.Reservation memory)
      throws InterruptedException {
    var piece = TimedChangeList.newBuilder();
    var all = new ArrayList<TimedChangeInfo>();
    for (int number : groupsOf(request)) {
      try {
        all.addAll(inGroup(actor, number, request, memory));
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.UNAVAILABLE || !request.getOrigin().isEmpty()) {
          throw e;
        }
        piece.addUnreachableGroups(number);
      }
    }
    all.sort(Comparator.comparing(TimedChangeInfo::getOrigin));
    var unsent = new ArrayDeque<>(all);
    all.clear();
    int bytes = 0;
    while (!unsent.isEmpty()) {
      var change = unsent.remove();
      piece.addChanges(change);
      bytes += change.getSerializedSize();
      if (bytes >= CHUNK_BYTES) {
        responses.sendBlocking(piece.build());
        memory.add(-bytes);
        piece.clear();
        bytes = 0;
      }
    }
    responses.complete(piece.build());
  }

  private List<Integer> groupsOf(ListTimedChangesRequest request) {
    var forwarded = ForwardedCallInterceptor.group();
    if (forwarded.isPresent()) {
      return List.of(forwarded.getAsInt());
    }
    if (!request.getOrigin().isEmpty()) {
      var zone = Arguments.zone(request.getOrigin());
      return List.of(
          context
              .locator()
              .groupOf(zone)
              .orElseThrow(() -> ZoneNotFound.failure(context.locator(), zone)));
    }
    return Stream.concat(Stream.of(0), context.clusterSettings().groups().keySet().stream())
        .toList();
  }

  private List<TimedChangeInfo> inGroup(
      Actor actor, int number, ListTimedChangesRequest request, ReplyBudget.Reservation memory)
      throws InterruptedException {
    var handlers = groups.find(number);
    if (handlers.isPresent() || ForwardedCallInterceptor.group().isPresent()) {
      return inHeldGroup(actor, handlers.orElseGet(groups::current).group(), request, memory);
    }
    return new TimedChangeLookup(context).atHolder(number, request, memory::add);
  }

  private List<TimedChangeInfo> inHeldGroup(
      Actor actor,
      GroupContext group,
      ListTimedChangesRequest request,
      ReplyBudget.Reservation memory)
      throws InterruptedException {
    var lookup = new TimedChangeLookup(context);
    var deadline = Deadline.after(FORECAST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    var stored = new StoredNames(context, groups.lookups(), Optional.of(deadline));
    if (!request.getOrigin().isEmpty()) {
      return lookup.withForecast(group, Arguments.zone(request.getOrigin()), stored, memory);
    }
    var isReadable = actor.scope().readable(context.clusterSettings(), actor.apiKey());
    var changes = new ArrayList<TimedChangeInfo>();
    for (var zone : group.store().current().zones()) {
      var version = zone.held();
      // During a move, the former group still has a copy.
      if (version != null
          && !version.notes().isEmpty()
          && isReadable.test(zone.id())
          && context.locator().groupOf(zone.id()).orElse(-1) == group.number()) {
        changes.addAll(lookup.withForecast(group, zone.id(), stored, memory));
      }
    }
    return changes;
  }
}
