package io.swarmdns.admin.finding;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.RecordTypes;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Checks names of one zone against a [ClusterView]. `zone check` passes the stored zones and all
/// names; [NewFindings] passes the planned zones and the names that a change affects. Each instance
/// runs one check. Blocks; not thread-safe.
public final class ZoneChecker {
  private final ClusterView view;
  private final NameHash hasher;
  private final FindingList findings;
  private final DanglingTargets targets;
  private final SpfIncludes includes;
  private final AddressHints hints;

  /// The findings of the zone's own checks about the targets of records. A check that knows the
  /// other zones may replace them.
  private final Map<RecordTarget, Finding> ownFindings = new LinkedHashMap<>();

  private Set<Finding> ofZoneFile = Set.of();

  /// @param findings receives the findings, and names the zone
  public ZoneChecker(
      ClusterView view, NameHash hasher, OutsideHosts outside, FindingList findings) {
    this.view = view;
    this.hasher = hasher;
    this.findings = findings;
    targets = new DanglingTargets(view, outside, findings, ownFindings);
    includes = new SpfIncludes(view, findings);
    hints = new AddressHints(view, findings);
  }

  public void checkAll(ZoneVersion zone, Instant now) {
    addOwnFindings(zone, StoredZoneChecks.of(zone, now, hasher));
    var delegations = new DelegationChecks(view, zone, hasher, findings, ownFindings);
    var reader = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      checkNode(zone, node, reader, delegations);
    }
    SourceRecord.in(zone).forEach(source -> checkSource(zone, source));
    finish();
  }

  void checkNames(ZoneVersion zone, Set<DomainName> names) {
    addOwnFindings(zone, StoredZoneChecks.at(zone, names, hasher));
    var delegations = new DelegationChecks(view, zone, hasher, findings, ownFindings);
    var reader = new NodeRRsets(zone.origin());
    var lookup = new OwnerLookup(hasher);
    for (var name : names) {
      long node = lookup.find(zone, name);
      if (node != 0) {
        checkNode(zone, node, reader, delegations);
      }
      SourceRecord.at(zone, name).ifPresent(source -> checkSource(zone, source));
    }
    finish();
  }

  /// Checks single records of a zone that may be on other nodes.
  void checkReferences(Collection<NameReference> references) {
    targets.assumeOwnFindings();
    for (var reference : references) {
      var owner = DomainName.parse(reference.getOwner());
      int type = RecordTypes.parse(reference.getType()).orElseThrow();
      if (RrType.isPseudo(type)) {
        var target = DomainName.parse(reference.getTarget());
        targets.add(new RecordTarget(owner, type, target, reference.getRdata()));
      } else {
        checkRRset(owner, type, List.of(reference.getRdata().toByteArray()));
      }
    }
    finish();
  }

  private void checkNode(
      ZoneVersion zone, long node, NodeRRsets reader, DelegationChecks delegations) {
    if (OwnerNode.isOccluded(node)) {
      return;
    }
    reader.read(node);
    for (int i = 0; i < reader.count(); i++) {
      int type = reader.type(i);
      if (RecordTarget.hasTargets(type) || type == RrType.DS) {
        var owner = NodeNames.absolute(node, zone.origin());
        // The hosts of a pool are checked instead of its current answer.
        if (!SourceRecord.isDerived(zone, owner, type)) {
          var records = reader.data(i).records();
          delegations.check(owner, type, records);
          checkRRset(owner, type, records);
        }
      }
    }
  }

  private void checkRRset(DomainName owner, int type, List<byte[]> records) {
    RecordTarget.all(owner, type, records).forEach(targets::add);
    if (type == RrType.TXT) {
      includes.check(owner, records);
    } else if (type == RrType.SVCB || type == RrType.HTTPS) {
      records.forEach(rdata -> hints.check(owner, type, rdata));
    }
  }

  private void checkSource(ZoneVersion zone, SourceRecord source) {
    RecordTarget.ofSource(zone, source).forEach(targets::add);
  }

  private void addOwnFindings(ZoneVersion zone, StoredZoneChecks.Result result) {
    if (result.hasMore()) {
      findings.markIncomplete();
    }
    ofZoneFile = result.ofZoneFile();
    result.ofMail().forEach(finding -> add(FindingList.MAIL_POLICY, finding));
    for (var finding : result.ofRecords()) {
      var data = finding.data();
      var record =
          data == null
              ? Optional.<RecordTarget>empty()
              : RecordTarget.of(
                  finding.owner(),
                  finding.type(),
                  ByteString.copyFrom(data.duplicate()).toByteArray());
      if (record.isEmpty()) {
        add("record", finding);
      } else if (!SourceRecord.isDerived(zone, finding.owner(), finding.type())) {
        ownFindings.put(record.get(), finding);
      }
    }
  }

  private void finish() {
    targets.finish();
    ownFindings.values().forEach(finding -> add("record", finding));
  }

  private void add(String code, Finding finding) {
    var subject = findings.about(code, finding.owner(), finding.type()).ofRecord(finding.rdata());
    if (ofZoneFile.contains(finding)) {
      subject.ofZoneFile(finding.message());
    }
    subject.add(
        finding.severity() == Problem.Severity.ERROR ? Severity.ERROR : Severity.WARNING,
        finding.message(),
        finding.advice());
  }
}
