package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.ListDeletedZonesReply;
import io.swarmdns.proto.ListDeletedZonesRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Lists deleted zones of all placement groups: each group keeps what is left of its own.
///
/// @param places tell whether there is another zone of the name by now
/// @param workers run questions to other nodes, which block
public record DeletedZoneListHandler(
    GroupHandlerRegistry groupHandlers,
    RemoteGroupClient remoteGroups,
    ZoneLocator places,
    Supplier<Settings> settings,
    Executor workers) {
  private static final int ZONES_MAX = 10_000;

  /// Another node asks about one group, people about all. Blocks.
  public ListDeletedZonesReply list(ListDeletedZonesRequest request) {
    if (ForwardedCallInterceptor.group().isPresent()) {
      return reply(listLocal(groupHandlers.current(), request));
    }
    var executor = Context.currentContextExecutor(workers);
    var parts = new ArrayList<CompletableFuture<List<DeletedZone>>>();
    parts.add(CompletableFuture.completedFuture(queryGroup(0, request)));
    settings
        .get()
        .groups()
        .keySet()
        .forEach(group ->
            parts.add(CompletableFuture.supplyAsync(() -> queryGroup(group, request), executor)));
    try {
      return reply(parts.stream().flatMap(part -> part.join().stream()).toList());
    } catch (CompletionException e) {
      throw e.getCause() instanceof StatusRuntimeException known ? known : e;
    }
  }

  private static ListDeletedZonesReply reply(List<DeletedZone> zones) {
    return ListDeletedZonesReply.newBuilder()
        .addAllZones(
            zones.stream()
                .sorted(Comparator.comparingLong(DeletedZone::getDeletedMillis).reversed())
                .limit(ZONES_MAX)
                .toList())
        .build();
  }

  private List<DeletedZone> queryGroup(int group, ListDeletedZonesRequest request) {
    var handlers = groupHandlers.find(group);
    if (handlers.isPresent()) {
      return listLocal(handlers.get(), request);
    }
    try {
      return remoteGroups.call(group, admin -> admin.listDeletedZones(request)).getZonesList();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
        return List.of(); // nobody can bring them back now
      }
      throw e;
    }
  }

  private List<DeletedZone> listLocal(GroupHandlers handlers, ListDeletedZonesRequest request) {
    var contains = request.getContains().toLowerCase(Locale.ROOT);
    return handlers.group().state().deletedZones().stream()
        .filter(zone -> zone.origin().toString().contains(contains))
        .filter(zone -> places.groupOf(zone.origin()).isEmpty())
        .map(zone ->
            DeletedZone.newBuilder()
                .setOrigin(zone.origin().toString())
                .setGroup(handlers.group().number())
                .setSerial(zone.serial())
                .setDeletedMillis(zone.deletion().getTimeMillis())
                .setDeletedBy(zone.deletion().getAuthor())
                .setComment(zone.deletion().getComment())
                .setRecoverable(zone.records().isPresent())
                .setRecords(zone.records().orElse(0))
                .build())
        .toList();
  }
}
