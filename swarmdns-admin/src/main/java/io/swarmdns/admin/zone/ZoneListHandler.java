package io.swarmdns.admin.zone;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.dnssec.operator.PendingSteps;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.ListDeletedZonesReply;
import io.swarmdns.proto.ListDeletedZonesRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// Lists the zones and the deleted zones of all placement groups. Each group's part of the list
/// comes from this node if it holds the group, or else from a node that does. A forwarded call
/// lists only one group. Blocks.
public record ZoneListHandler(AdminContext context, GroupHandlerRegistry groupHandlers) {

  /// The maximum number of deleted zones in one reply.
  private static final int DELETED_ZONES_MAX = 10_000;

  public ZoneInfo get(ZoneRequest request, Function<ZoneId, List<Problem>> refusedNotifies) {
    var zone = Arguments.zone(request.getOrigin());
    var info =
        ZoneInfoHandler.pending(context, zone)
            .orElseGet(() -> groupHandlers.current().zones().get(zone));
    var reply = info.toBuilder();
    addPendingSteps(reply);
    if (request.getWarnings()) {
      reply.addAllWarnings(warnings(zone, refusedNotifies.apply(zone)));
    }
    return reply.build();
  }

  private void addPendingSteps(ZoneInfo.Builder zone) {
    new PendingSteps(context.clusterSettings(), context.clock().instant())
        .of(ZoneId.parse(zone.getOrigin()))
        .forEach(kind -> zone.addPending(kind.toStep()));
  }

  private List<StatusWarning> warnings(ZoneId zone, List<Problem> ofNotifies) {
    var ofGuards =
        new GuardWarnings(context.clusterSettings(), context.clock().millis())
            .all()
            .filter(each -> each.zone().equals(Optional.of(zone)));
    return Stream.of(new ViewWarnings(context).about(zone).stream(), ofGuards, ofNotifies.stream())
        .flatMap(Function.identity())
        .map(ProblemMessages::toWarning)
        .toList();
  }

  public ListZonesReply list(ListZonesRequest request) {
    if (ForwardedCallInterceptor.group().isPresent()) {
      return groupHandlers.current().zones().list(request);
    }
    int size = ZoneInfoHandler.pageSize(request);
    var pending = listPending(request, size);
    // Request only a small page from each group, because the merge can use the zones only up to the
    // point at which the first of these pages ends.
    int part = Math.ceilDiv(size, context.clusterSettings().groups().size() + 1);
    var ofGroup = request.toBuilder().setPageSize(part).build();
    var parts = new ArrayList<>(queryAllGroups(group -> queryGroup(group, ofGroup)));
    parts.add(pending);
    var page = merge(parts, size).toBuilder();
    page.getZonesBuilderList().forEach(this::addPendingSteps);
    return page.build();
  }

  /// Queries group 0 on this thread, and the other groups concurrently.
  private <T> List<T> queryAllGroups(IntFunction<T> query) {
    var executor = Context.currentContextExecutor(context.workers());
    var others =
        context.clusterSettings().groups().keySet().stream()
            .map(group -> CompletableFuture.supplyAsync(() -> query.apply(group), executor))
            .toList();
    try {
      return Stream.concat(Stream.of(query.apply(0)), others.stream().map(CompletableFuture::join))
          .toList();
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
      return context.remoteGroups().call(group, admin -> admin.listZones(request));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE && !request.getCurrent()) {
        return listFromSettings(group, request);
      }
      throw e;
    }
  }

  /// Lists the zones of an unreachable placement group from the settings, which contain only their
  /// names.
  private ListZonesReply listFromSettings(int group, ListZonesRequest request) {
    var names =
        context.clusterSettings().placedZones().entrySet().stream()
            .filter(zone -> zone.getValue().getGroup() == group)
            .map(Map.Entry::getKey);
    var zone = ZoneInfo.newBuilder().setGroup(group).setUnreachable(true);
    return page(
        names,
        request,
        request.getPageSize(),
        id ->
            Optional.of(
                zone.setOrigin(id.toString())
                    .setPrivate(context.clusterSettings().isPrivate(id))
                    .build()));
  }

  /// Lists the secondary zones that have not been transferred yet.
  private ListZonesReply listPending(ListZonesRequest request, int size) {
    var now = context.clusterSettings();
    var names =
        now.all(Kind.PRIMARY_SOURCE).stream()
            .map(source -> source.getKey().getName())
            .filter(name -> !isTransferred(now, name))
            .map(ZoneId::parse);
    return page(names, request, size, zone -> ZoneInfoHandler.pending(context, zone));
  }

  private static boolean isTransferred(Settings now, String name) {
    return now.get(Kind.PRIMARY_CONTACT, name)
        .map(Setting::getPrimaryContact)
        .filter(contact -> contact.getConfirmedMillis() > 0)
        .isPresent();
  }

  private ListZonesReply page(
      Stream<ZoneId> names,
      ListZonesRequest request,
      int size,
      Function<ZoneId, Optional<ZoneInfo>> info) {

    var after = request.getAfter().isEmpty() ? null : Arguments.zone(request.getAfter());
    var zones =
        names
            .filter(zone -> after == null || zone.compareTo(after) > 0)
            .filter(ZoneInfoHandler.filter(context, request))
            .sorted()
            .flatMap(zone -> info.apply(zone).stream())
            .limit(size + 1L)
            .toList();
    return ListZonesReply.newBuilder()
        .addAllZones(zones.stream().limit(size).toList())
        .setMore(zones.size() > size)
        .build();
  }

  /// Merges the pages of several placement groups in canonical order. If a group has more zones
  /// than its page contains, the result ends no later than the last zone of that page, because the
  /// group's further zones are still unknown.
  static ListZonesReply merge(List<ListZonesReply> parts, int size) {
    var zones = new TreeMap<ZoneId, ZoneInfo>();
    parts.forEach(part ->
        part.getZonesList().forEach(zone -> zones.put(ZoneId.parse(zone.getOrigin()), zone)));
    var end =
        parts.stream()
            .filter(ListZonesReply::getMore)
            .map(part -> ZoneId.parse(part.getZones(part.getZonesCount() - 1).getOrigin()))
            .min(ZoneId::compareTo);
    var certain = end.map(last -> zones.headMap(last, true)).orElse(zones).values();
    return ListZonesReply.newBuilder()
        .addAllZones(certain.stream().limit(size).toList())
        .setMore(end.isPresent() || certain.size() > size)
        .build();
  }

  public ListDeletedZonesReply listDeleted(ListDeletedZonesRequest request) {
    var parts =
        ForwardedCallInterceptor.group().isPresent()
            ? List.of(listDeleted(groupHandlers.current(), request))
            : queryAllGroups(group -> queryDeleted(group, request));
    var newestFirst =
        parts.stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparingLong(DeletedZone::getDeletedMillis).reversed());
    return ListDeletedZonesReply.newBuilder()
        .addAllZones(newestFirst.limit(DELETED_ZONES_MAX).toList())
        .build();
  }

  private List<DeletedZone> queryDeleted(int group, ListDeletedZonesRequest request) {
    var handlers = groupHandlers.find(group);
    if (handlers.isPresent()) {
      return listDeleted(handlers.get(), request);
    }
    try {
      return context
          .remoteGroups()
          .call(group, admin -> admin.listDeletedZones(request))
          .getZonesList();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
        return List.of(); // The zones of an unreachable group cannot be undeleted anyway.
      }
      throw e;
    }
  }

  private List<DeletedZone> listDeleted(GroupHandlers handlers, ListDeletedZonesRequest request) {
    var contains = request.getContains().toLowerCase(Locale.ROOT);
    var access = HistoryAccess.ofCaller(context.clusterSettings());
    var visibility = ZoneVisibility.ofCaller(context);
    return handlers.group().state().deletedZones().stream()
        .filter(deleted -> visibility.test(deleted.zone()))
        .filter(deleted -> !access.hides(deleted.deletion()))
        .filter(deleted -> deleted.zone().toString().contains(contains))
        .filter(deleted -> context.locator().groupOf(deleted.zone()).isEmpty())
        .map(deleted ->
            DeletedZone.newBuilder()
                .setOrigin(deleted.zone().toString())
                .setGroup(handlers.group().number())
                .setSerial(deleted.serial())
                .setDeletedMillis(deleted.deletion().getTimeMillis())
                .setDeletedBy(deleted.deletion().getAuthor())
                .setComment(deleted.deletion().getComment())
                .setRecoverable(deleted.records().isPresent())
                .setRecords(deleted.records().orElse(0))
                .build())
        .toList();
  }
}
