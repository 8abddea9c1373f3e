package io.swarmdns.admin.check;

import io.swarmdns.authority.guard.RRsetErrors;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;

/// Checks the SPF includes and the DS records of a zone against the cluster's zones. Blocks.
record IncludeAndDsChecks(RRsetErrors errors, FindingList findings) {
  void check(ZoneVersion zone) {
    var reader = new NodeRRsets(zone.origin());
    reader.read(zone.apex());
    var ownServers = nameServers(reader);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      if (!OwnerNode.isOccluded(node)) {
        reader.read(node);
        check(NodeNames.absolute(node, zone.origin()), reader, ownServers);
      }
    }
  }

  private void check(DomainName owner, NodeRRsets rrsets, List<DomainName> ownServers) {
    Optional.ofNullable(rrsets.ofType(RrType.TXT))
        .flatMap(texts -> errors.ofIncludes(owner, texts.records()))
        .ifPresent(
            error -> findings.about("mail-policy", owner, RrType.TXT).error(error, "see RFC 7208"));
    Optional.ofNullable(rrsets.ofType(RrType.DS))
        .flatMap(ds -> errors.ofDs(owner, ds.records()))
        .ifPresent(error ->
            findings
                .about("ds-mismatch", owner, RrType.DS)
                .add(
                    isDelegatedElsewhere(rrsets, ownServers) ? Severity.WARNING : Severity.ERROR,
                    error,
                    "see swarmctl dnssec ds " + owner));
  }

  /// During a move, the cluster can have a copy of a child zone that resolvers do not query yet.
  private boolean isDelegatedElsewhere(NodeRRsets delegation, List<DomainName> ownServers) {
    return nameServers(delegation).stream()
        .noneMatch(name -> ownServers.contains(name) || errors.names().apply(name).getDetailed());
  }

  private static List<DomainName> nameServers(NodeRRsets rrsets) {
    var rrset = rrsets.ofType(RrType.NS);
    if (rrset == null) {
      return List.of();
    }
    return rrset.records().stream()
        .map(rdata -> DomainName.ofWire(rdata, 0, rdata.length))
        .toList();
  }
}
