package io.swarmdns.admin.zone;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.dnssec.operator.PendingSteps;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.sign.ValidityPeriod;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Prefix;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Lists the zones of one placement group, and returns summary information about each zone.
public record ZoneInfoHandler(AdminContext context, GroupContext group, ZoneIndex index) {
  private static final int PAGE_DEFAULT = 1_000;
  private static final int PAGE_MAX = 10_000;

  /// Returns the validated page size of a request.
  static int pageSize(ListZonesRequest request) {
    return Arguments.pageSize(request.getPageSize(), PAGE_DEFAULT, PAGE_MAX);
  }

  /// Returns the test for the zones that the request selects and the caller may see.
  static Predicate<ZoneId> filter(AdminContext context, ListZonesRequest request) {
    if (request.getContains().length() > DomainName.LENGTH_MAX * 4) {
      throw Arguments.invalid("the filter text is longer than any possible zone name");
    }
    var contains = request.getContains().toLowerCase(Locale.ROOT);
    var visibility = ZoneVisibility.ofCaller(context);
    var roots = request.getWithinList().stream().map(Arguments::zone).collect(Collectors.toSet());
    var within = new ZoneSelection(roots, true);
    var steps = new PendingSteps(context.clusterSettings(), context.clock().instant());
    return zone ->
        (contains.isEmpty() || zone.toString().contains(contains))
            && (!request.hasView() || zone.view().equals(request.getView()))
            && (roots.isEmpty() || within.coversPublic(zone))
            && (!request.getPending() || (visibility.isInScope(zone) && !steps.of(zone).isEmpty()))
            && visibility.test(zone);
  }

  ListZonesReply list(ListZonesRequest request) {
    if (request.getCurrent()) {
      group.catchUp();
    }
    int size = pageSize(request);
    var isListed = filter(context, request);
    Iterator<ZoneId> zones =
        request.getAfter().isEmpty()
            ? index.all()
            : index.after(Arguments.zone(request.getAfter()));
    var reply = ListZonesReply.newBuilder();
    while (zones.hasNext()) {
      var id = zones.next();
      if (!isListed.test(id)
          || context.locator().groupOf(id).orElse(group.number()) != group.number()) {
        continue;
      }
      if (reply.getZonesCount() == size) {
        return reply.setMore(true).build();
      }
      try (var zone = group.store().lease(id).orElse(null)) {
        if (zone != null) {
          reply.addZones(listed(zone.get(), request));
        }
      }
    }
    return reply.build();
  }

  public ZoneInfo get(ZoneId id) {
    try (var zone =
        group.store().lease(id).orElseThrow(() -> ZoneNotFound.failure(context.locator(), id))) {
      var info = info(zone.get(), true).toBuilder();
      if (info.hasGuards()) {
        info.setGuards(
            Protection.of(context.clusterSettings(), id).status(context.clock().millis()));
      }
      context
          .parents()
          .enclosing(id)
          .filter(ZoneVisibility.ofCaller(context))
          .ifPresent(parent -> info.setParent(parent.toString()));
      return info.setPresignedUntilMillis(presignedUntilMillis(zone.get())).build();
    }
  }

  private long presignedUntilMillis(ZoneVersion version) {
    return context.clusterSettings().signedZone(version.keyOwner()).isPresent()
        ? 0
        : ValidityPeriod.of(version, context.clock().instant())
            .map(period -> 1_000 * period.endSeconds())
            .orElse(0L);
  }

  private ZoneInfo listed(ZoneVersion version, ListZonesRequest request) {
    var info = info(version, false);
    return request.getWithoutDnssec() && version.isSigned()
        ? info.toBuilder().setRecords(countWithoutDnssec(version)).build()
        : info;
  }

  /// Counts the records of the types that a signer does not generate. Reads the whole zone.
  private static long countWithoutDnssec(ZoneVersion version) {
    long records = 0;
    var nodes = version.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      long rrset = 0;
      for (int i = 0; i < OwnerNode.rrsetCount(node); i++) {
        rrset = i == 0 ? OwnerNode.firstRRset(node) : rrset + RRset.size(rrset);
        if (!SigningPlan.isOurs(RRset.type(rrset), OwnerNode.has(node, OwnerNode.APEX))) {
          records += RRset.count(rrset);
        }
      }
    }
    return records;
  }

  ZoneInfo info(ZoneVersion version, boolean withDigest) {
    var zone = version.id();
    var settings = context.clusterSettings();
    var state = group.state();
    var info =
        ZoneInfo.newBuilder()
            .setOrigin(zone.toString())
            .setSerial(version.serial())
            .setRecords(version.recordCount())
            .setIsSigned(version.isSigned())
            .setOverlay(version.isOverlay())
            .setPtrNetwork(AutomaticPtrs.network(version).map(Prefix::toString).orElse(""))
            .addAllPtrSources(
                AutomaticPtrs.sources(version).stream().map(ZoneId::toString).toList())
            .setPrivate(version.isPrivate() || settings.isPrivate(zone))
            .setGroup(group.number());
    AutomaticPtrs.sources(version).stream()
        .filter(source -> !AutomaticPtrs.accepts(version, source, settings.isPrivate(source)))
        .forEach(source -> info.addPtrWithheld(source.toString()));
    new DelegationSettings(settings)
        .of(zone)
        .map(ManagedDelegation::getParent)
        .filter(parent -> ZoneVisibility.ofCaller(context).test(ZoneId.parse(parent)))
        .ifPresent(info::setDelegatedIn);
    var protection = Protection.of(settings, zone);
    if ((protection.isEnabled() || protection.own().getSerializedSize() > 0)
        && !state.isFromFile(zone)) {
      info.getGuardsBuilder().getProtectionBuilder().setProtect(protection.isEnabled());
    }
    if (withDigest) {
      info.setDigest(ByteString.copyFrom(version.digest().bytes()));
    }
    state
        .lastChange(zone)
        .ifPresent(change ->
            info.setChangedMillis(change.getTimeMillis()).setChangedBy(change.getAuthor()));
    var fileNode = settings.zoneFileNode(zone.toString()).or(() -> state.followedAt(zone));
    fileNode.ifPresent(info::setFollowsNode);
    settings
        .primarySource(zone)
        .ifPresent(source -> info.addAllPrimaries(source.getAddressesList()));
    settings
        .primaryContact(zone)
        .ifPresent(contact ->
            info.setConfirmedMillis(contact.getConfirmedMillis()).setFailure(contact.getFailure()));
    return info.build();
  }

  /// Describes a secondary zone that has not been transferred yet, and so exists only in the
  /// settings. Returns empty for all other zones.
  static Optional<ZoneInfo> pending(AdminContext context, ZoneId zone) {
    var settings = context.clusterSettings();
    return settings
        .primarySource(zone)
        .filter(
            source -> !source.getMember().getLeaving() && context.locator().groupOf(zone).isEmpty())
        .map(source ->
            ZoneInfo.newBuilder()
                .setOrigin(zone.toString())
                .setGroup(source.getGroup())
                .setAwaited(true)
                .setPrivate(settings.isPrivate(zone))
                .addAllPrimaries(source.getAddressesList())
                .setFailure(
                    settings.primaryContact(zone).map(PrimaryContact::getFailure).orElse(""))
                .build());
  }
}
