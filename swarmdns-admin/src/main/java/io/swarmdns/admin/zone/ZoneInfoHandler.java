package io.swarmdns.admin.zone;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// Which zones there are in a placement group, and what is known of each.
public final class ZoneInfoHandler {
  private static final int PAGE_DEFAULT = 1_000;
  private static final int PAGE_MAX = 10_000;

  private final GroupContext groupContext;
  private final int group;
  private final ZoneStore store;
  private final GroupState state;
  private final ZoneIndex index;
  private final ZoneLocator places;
  private final Supplier<Settings> cluster;

  /// @param places tells zones of the group from copies that are on their way
  ZoneInfoHandler(GroupContext group, ZoneIndex index, ZoneLocator places, AdminContext context) {
    groupContext = group;
    this.group = group.number();
    this.store = group.store();
    this.state = group.state();
    this.index = index;
    this.places = places;
    this.cluster = context.state()::settings;
  }

  /// The zones asked for on one page.
  static int pageSize(ListZonesRequest request) {
    return Arguments.pageSize(request.getPageSize(), PAGE_DEFAULT, PAGE_MAX);
  }

  /// What names are to contain.
  static String filterText(ListZonesRequest request) {
    if (request.getContains().length() > DomainName.LENGTH_MAX * 4) {
      throw Arguments.invalid("no zone's name is as long as what it should contain");
    }
    return request.getContains().toLowerCase(Locale.ROOT);
  }

  ListZonesReply list(ListZonesRequest request) {
    if (request.getCurrent()) {
      groupContext.catchUp();
    }
    int size = pageSize(request);
    var contains = filterText(request);
    Iterator<DomainName> names =
        request.getAfter().isEmpty()
            ? index.all()
            : index.after(Arguments.origin(request.getAfter()));
    var reply = ListZonesReply.newBuilder();
    while (names.hasNext()) {
      var origin = names.next();
      if ((!contains.isEmpty() && !origin.toString().contains(contains))
          || places.groupOf(origin).orElse(group) != group) {
        continue;
      }
      if (reply.getZonesCount() == size) {
        return reply.setMore(true).build();
      }
      info(origin, false).ifPresent(reply::addZones);
    }
    return reply.build();
  }

  public ZoneInfo get(DomainName origin) {
    return info(origin, true).orElseThrow(() -> ZoneNotFound.failure(places, origin));
  }

  private Optional<ZoneInfo> info(DomainName origin, boolean withDigest) {
    var lease = store.lease(origin);
    if (lease.isEmpty()) {
      return Optional.empty();
    }
    try (var zone = lease.get()) {
      return Optional.of(info(zone.get(), withDigest));
    }
  }

  ZoneInfo info(ZoneVersion version, boolean withDigest) {
    var origin = version.origin();
    var info =
        ZoneInfo.newBuilder()
            .setOrigin(origin.toString())
            .setSerial(version.serial())
            .setRecords(version.recordCount())
            .setIsSigned(version.isSigned())
            .setGroup(group);
    if (withDigest) {
      info.setDigest(ByteString.copyFrom(version.digest().bytes()));
    }
    state
        .lastChange(origin)
        .ifPresent(change ->
            info.setChangedMillis(change.getTimeMillis()).setChangedBy(change.getAuthor()));
    cluster
        .get()
        .zoneFileNode(origin.toString())
        .or(() -> state.followedAt(origin))
        .ifPresent(info::setFollowsNode);
    cluster
        .get()
        .primarySource(origin)
        .ifPresent(source -> info.addAllPrimaries(source.getAddressesList()));
    cluster
        .get()
        .primaryContact(origin)
        .ifPresent(contact ->
            info.setConfirmedMillis(contact.getConfirmedMillis()).setFailure(contact.getFailure()));
    return info.build();
  }
}
