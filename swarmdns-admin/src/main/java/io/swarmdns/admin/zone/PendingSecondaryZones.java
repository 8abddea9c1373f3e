package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;
import java.util.function.Supplier;

/// Zones that are to come from primaries, and have not come yet. Every node knows them.
public record PendingSecondaryZones(Supplier<Settings> cluster, ZoneLocator places) {

  /// @param request for as many as `size`
  ListZonesReply list(ListZonesRequest request, int size) {
    var contains = ZoneInfoHandler.filterText(request);
    var after = request.getAfter().isEmpty() ? null : Arguments.origin(request.getAfter());
    var now = cluster.get();
    var zones =
        now.all(Kind.PRIMARY_SOURCE).stream()
            .map(source -> source.getKey().getName())
            .filter(name -> name.contains(contains) && !isTransferred(now, name))
            .map(DomainName::parse)
            .filter(origin -> after == null || origin.compareTo(after) > 0)
            .filter(origin -> get(origin).isPresent())
            .sorted()
            .limit(size + 1L)
            .toList();
    var reply = ListZonesReply.newBuilder().setMore(zones.size() > size);
    zones.stream().limit(size).forEach(origin -> get(origin).ifPresent(reply::addZones));
    return reply.build();
  }

  private static boolean isTransferred(Settings now, String name) {
    return now.get(Kind.PRIMARY_CONTACT, name)
        .map(Setting::getPrimaryContact)
        .filter(contact -> contact.getConfirmedMillis() > 0)
        .isPresent();
  }

  public Optional<ZoneInfo> get(DomainName origin) {
    var source = cluster.get().primarySource(origin);
    return source.filter(from -> !from.getMember().getLeaving()).isPresent()
            && places.groupOf(origin).isEmpty()
        ? Optional.of(info(origin, source.get()))
        : Optional.empty();
  }

  private ZoneInfo info(DomainName origin, PrimarySource source) {
    var failure = cluster.get().primaryContact(origin).map(PrimaryContact::getFailure).orElse("");
    return ZoneInfo.newBuilder()
        .setOrigin(origin.toString())
        .setGroup(source.getGroup())
        .setAwaited(true)
        .addAllPrimaries(source.getAddressesList())
        .setFailure(failure)
        .build();
  }
}
