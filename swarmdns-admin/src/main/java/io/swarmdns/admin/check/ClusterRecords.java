package io.swarmdns.admin.check;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads records from any placement group. Blocks.
public record ClusterRecords(AdminContext context, AdminBlockingStub admin) {
  /// Returns the closest zone of a name that all clients can query.
  public Optional<ZoneId> publicZone(DomainName name) {
    return name.upwards()
        .map(ZoneId::of)
        .filter(zone ->
            context.locator().isKnown(zone)
                && !ZoneVisibility.isPrivate(context.clusterSettings(), zone)
                && !context.served().isPrivate(zone))
        .findFirst();
  }

  /// Returns the closest zone of a name in a view, even if that zone is private.
  public Optional<ZoneId> zoneInView(String view, DomainName name) {
    return ViewSettings.views(context.clusterSettings())
        .closest(view, name, context.locator()::isKnown);
  }

  public ZoneInfo info(ZoneId zone) {
    return admin.getZone(ZoneRequest.newBuilder().setOrigin(zone.toString()).build());
  }

  /// Whether the closest zone of a name is private, or exists only in views.
  public boolean isInternal(DomainName name) {
    return OutsideQueries.isInternal(context, name);
  }

  /// Returns the name's own records by type, without those of a wildcard.
  public Map<String, List<String>> at(ZoneId zone, DomainName name) {
    var records = new HashMap<String, List<String>>();
    admin
        .readZone(
            ReadZoneRequest.newBuilder()
                .setOrigin(zone.toString())
                .setOwner(name.toString())
                .build())
        .forEachRemaining(piece ->
            piece.getRrsetsList().stream()
                .filter(rrset -> rrset.getRecordsCount() > 0)
                .forEach(rrset -> records.put(rrset.getType(), rrset.getRecordsList())));
    return records;
  }

  /// Returns the result of a lookup, which follows wildcards and delegations.
  public Kind lookUp(ZoneId zone, DomainName name) {
    return admin
        .lookUpNames(
            NameLookup.newBuilder()
                .setOrigin(zone.toString())
                .setGroup(context.locator().groupOf(zone).orElse(0))
                .addTargets(name.toString())
                .build())
        .getTargets(0)
        .getKind();
  }
}
