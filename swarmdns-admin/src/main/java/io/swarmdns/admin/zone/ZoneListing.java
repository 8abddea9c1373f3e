package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Arguments;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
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
/// @param awaited those that are in no group yet
/// @param workers run questions to other nodes, which block
public record ZoneListing(
    GroupDesks desks,
    RemoteGroupClient holders,
    AwaitedZones awaited,
    Supplier<Settings> settings,
    Executor workers) {

  /// Another node asks about one group, people about all. Blocks.
  public ListZonesReply list(ListZonesRequest request) {
    var groups = settings.get().groups().keySet();
    if (ForwardedCallInterceptor.group().isPresent()) {
      return desks.current().zones().list(request);
    }
    int size = ZoneCalls.pageSize(request);
    var coming = awaited.list(request, size);
    if (groups.isEmpty()) {
      return together(List.of(desks.current().zones().list(request), coming), size);
    }
    // Small parts, because what is behind the end of the shortest is thrown away.
    int part = Math.ceilDiv(size, groups.size() + 1);
    var ofGroup = request.toBuilder().setPageSize(part).build();
    var asking = Context.currentContextExecutor(workers);
    var parts = new ArrayList<CompletableFuture<ListZonesReply>>();
    parts.add(CompletableFuture.supplyAsync(() -> ask(0, ofGroup), asking));
    groups.forEach(
        group -> parts.add(CompletableFuture.supplyAsync(() -> ask(group, ofGroup), asking)));
    parts.add(CompletableFuture.completedFuture(coming));
    return together(parts.stream().map(ZoneListing::join).toList(), size);
  }

  private static ListZonesReply join(CompletableFuture<ListZonesReply> part) {
    try {
      return part.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof StatusRuntimeException known ? known : e;
    }
  }

  private ListZonesReply ask(int group, ListZonesRequest request) {
    var desk = desks.find(group);
    if (desk.isPresent()) {
      return desk.get().zones().list(request);
    }
    try {
      return holders.call(group, admin -> admin.listZones(request));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE && !request.getCurrent()) {
        return names(group, request);
      }
      throw e;
    }
  }

  /// What every node knows of a group's zones.
  private ListZonesReply names(int group, ListZonesRequest request) {
    var contains = ZoneCalls.contained(request);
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
  static ListZonesReply together(List<ListZonesReply> parts, int size) {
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
