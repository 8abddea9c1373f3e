package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Lists the zones of all placement groups in one order: a part of a page from each group, from
/// this node's own zones where it holds the group, else from a node that does.
///
/// @param pendingZones those that are in no group yet
/// @param workers run questions to other nodes, which block
public record ZoneListHandler(
    GroupHandlerRegistry groupHandlers,
    RemoteGroupClient remoteGroups,
    PendingSecondaryZones pendingZones,
    Supplier<Settings> settings,
    Executor workers) {

  /// Another node asks about one group, people about all. Blocks.
  public ListZonesReply list(ListZonesRequest request) {
    var groups = settings.get().groups().keySet();
    if (ForwardedCallInterceptor.group().isPresent()) {
      return groupHandlers.current().zones().list(request);
    }
    int size = ZoneInfoHandler.pageSize(request);
    var pending = pendingZones.list(request, size);
    if (groups.isEmpty()) {
      return merge(List.of(groupHandlers.current().zones().list(request), pending), size);
    }
    // Small parts, because what is behind the end of the shortest is thrown away.
    int part = Math.ceilDiv(size, groups.size() + 1);
    var ofGroup = request.toBuilder().setPageSize(part).build();
    var executor = Context.currentContextExecutor(workers);
    var parts = new ArrayList<CompletableFuture<ListZonesReply>>();
    parts.add(CompletableFuture.supplyAsync(() -> queryGroup(0, ofGroup), executor));
    groups.forEach(group ->
        parts.add(CompletableFuture.supplyAsync(() -> queryGroup(group, ofGroup), executor)));
    parts.add(CompletableFuture.completedFuture(pending));
    return merge(parts.stream().map(ZoneListHandler::join).toList(), size);
  }

  private static ListZonesReply join(CompletableFuture<ListZonesReply> part) {
    try {
      return part.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof StatusRuntimeException known ? known : e;
    }
  }

  private ListZonesReply queryGroup(int group, ListZonesRequest request) {
    var handlers = groupHandlers.find(group);
    if (handlers.isPresent()) {
      return handlers.get().zones().list(request);
    }
    try {
      return remoteGroups.call(group, admin -> admin.listZones(request));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE && !request.getCurrent()) {
        return listFromSettings(group, request);
      }
      throw e;
    }
  }

  /// What every node knows of a group's zones.
  private ListZonesReply listFromSettings(int group, ListZonesRequest request) {
    var contains = ZoneInfoHandler.filterText(request);
    var after = request.getAfter().isEmpty() ? null : Arguments.origin(request.getAfter());
    var names =
        settings.get().placedZones().entrySet().stream()
            .filter(zone -> zone.getValue().getGroup() == group)
            .map(Map.Entry::getKey)
            .filter(origin -> after == null || origin.compareTo(after) > 0)
            .filter(origin -> origin.toString().contains(contains))
            .sorted()
            .limit(request.getPageSize() + 1L)
            .toList();
    var reply = ListZonesReply.newBuilder().setMore(names.size() > request.getPageSize());
    names.stream()
        .limit(request.getPageSize())
        .forEach(origin ->
            reply.addZones(
                ZoneInfo.newBuilder()
                    .setOrigin(origin.toString())
                    .setGroup(group)
                    .setUnreachable(true)));
    return reply.build();
  }

  /// The parts in one order, as far as each of them reaches.
  static ListZonesReply merge(List<ListZonesReply> parts, int size) {
    var zones = new TreeMap<DomainName, ZoneInfo>();
    parts.forEach(part ->
        part.getZonesList().forEach(zone -> zones.put(DomainName.parse(zone.getOrigin()), zone)));
    var end =
        parts.stream()
            .filter(ListZonesReply::getMore)
            .map(part -> DomainName.parse(part.getZones(part.getZonesCount() - 1).getOrigin()))
            .min(DomainName::compareTo);
    var certain = end.map(last -> zones.headMap(last, true)).orElse(zones).values();
    return ListZonesReply.newBuilder()
        .addAllZones(certain.stream().limit(size).toList())
        .setMore(end.isPresent() || certain.size() > size)
        .build();
  }
}
