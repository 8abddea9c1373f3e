package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.DsChange;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.ParentLag;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// The party on which a change of a zone's DS records depends.
sealed interface DsPublisher {
  /// A person changes the records, at a registrar or in a zone of this cluster.
  record Person() implements DsPublisher {}

  /// @param obstacle why the cluster cannot change the parent zone; empty if it can
  record Cluster(ZoneId parent, String obstacle) implements DsPublisher {}

  /// The cluster withholds the first DS record, because resolvers would then reject internal zones.
  record Withheld(ZoneId parent, List<String> endangered) implements DsPublisher {}

  /// The parent zone has the records, but not all of its name servers serve them yet.
  record ParentServers(ParentLag lag) implements DsPublisher {}

  static DsPublisher of(Settings cluster, ZoneId zone, SignedZone signed, DsChange change) {
    if (signed.hasParentLag() && change.kind() != DsChange.Kind.UPCOMING) {
      return new ParentServers(signed.getParentLag());
    }
    var delegations = new DelegationSettings(cluster);
    var delegation = delegations.of(zone);
    if (delegation.isEmpty()) {
      return new Person();
    }
    var parent = ZoneId.parse(delegation.get().getParent());
    var endangered = delegation.get().getChild().getEndangeredList();
    if (change.addsRecord() && !endangered.isEmpty()) {
      return new Withheld(parent, endangered);
    }
    return delegations.maintainsDs(zone)
        ? new Cluster(parent, delegation.get().getObstacle())
        : new Person();
  }

  /// An obstacle of the cluster and a lasting lag are reported as problems instead.
  default boolean needsPerson() {
    return switch (this) {
      case Person _, Withheld _ -> true;
      case Cluster _, ParentServers _ -> false;
    };
  }
}
