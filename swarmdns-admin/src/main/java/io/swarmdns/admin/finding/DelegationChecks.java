package io.swarmdns.admin.finding;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks the glue and the DS records of a zone's delegations. Blocks; not thread-safe.
final class DelegationChecks {
  private final ClusterView view;
  private final ZoneVersion zone;
  private final ZoneTargetLookup names;
  private final FindingList findings;
  private final Map<RecordTarget, Finding> ownFindings;

  /// @param ownFindings the warnings of the zone's own checks; an error here replaces them
  DelegationChecks(
      ClusterView view,
      ZoneVersion zone,
      NameHash hasher,
      FindingList findings,
      Map<RecordTarget, Finding> ownFindings) {
    this.view = view;
    this.zone = zone;
    this.findings = findings;
    this.ownFindings = ownFindings;
    names = new ZoneTargetLookup(zone, hasher);
  }

  void check(DomainName owner, int type, List<byte[]> records) {
    if (type == RrType.NS && !owner.equals(zone.origin())) {
      checkGlue(owner, RecordTarget.all(owner, type, records));
    } else if (type == RrType.DS) {
      checkDs(owner, records);
    }
  }

  /// A resolver can find a server inside the delegated zone only through glue (RFC 9471 §2.1). It
  /// gets no referral if this cluster also serves that zone.
  private void checkGlue(DomainName owner, List<RecordTarget> servers) {
    boolean isUnreachable =
        servers.stream()
            .map(RecordTarget::target)
            .allMatch(server -> server.isAtOrBelow(owner) && !hasAddress(server));
    if (!isUnreachable || !view.lookUp(zone.id(), owner).zone().equals(Optional.of(zone.id()))) {
      return;
    }
    for (var server : servers) {
      ownFindings.remove(server);
      var text =
          "the name server %s has no glue record, so resolvers cannot reach the delegated zone"
              .formatted(server.target());
      findings
          .about(FindingCode.MISSING_GLUE, owner, RrType.NS)
          .ofRecord(server.dataText())
          .ofZoneFile(text)
          .error(text, "add an A or AAAA record for the name server to this zone");
    }
  }

  private boolean hasAddress(DomainName name) {
    return ZoneTargetLookup.ADDRESS_TYPES.stream()
        .anyMatch(type -> !names.records(name, type).isEmpty());
  }

  /// Compares a DS RRset with the keys of the child zone, if the cluster has that zone.
  private void checkDs(DomainName owner, List<byte[]> records) {
    var usable = Delegations.usable(records);
    var child = view.lookUp(zone.id(), owner).state();
    if (usable.isEmpty() || !child.getApex() || child.getKind() == Kind.UNKNOWN) {
      return;
    }
    for (var key : child.getDnskeysList()) {
      if (usable.stream().anyMatch(ds -> Delegations.leadsTo(ds, owner, key.toByteArray()))) {
        return;
      }
    }
    findings
        .about(FindingCode.DS_MISMATCH, owner, RrType.DS)
        .add(
            isDelegatedElsewhere(owner) ? Severity.WARNING : Severity.ERROR,
            "no DS record matches a key of the zone %s, so validating resolvers reject that zone"
                .formatted(owner),
            "see swarmctl dnssec ds " + ShellCommand.word(owner));
  }

  /// During a move, the cluster can have a copy of a child zone that resolvers do not query yet.
  private boolean isDelegatedElsewhere(DomainName owner) {
    var ownServers = nameServers(zone.origin());
    return nameServers(owner).stream()
        .noneMatch(name ->
            ownServers.contains(name) || view.lookUp(zone.id(), name).state().getDetailed());
  }

  private List<DomainName> nameServers(DomainName owner) {
    return names.records(owner, RrType.NS).stream()
        .map(rdata -> DomainName.ofWire(rdata, 0, rdata.length))
        .toList();
  }
}
