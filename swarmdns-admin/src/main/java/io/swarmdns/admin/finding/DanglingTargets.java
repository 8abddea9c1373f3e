package io.swarmdns.admin.finding;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.ZoneFinding.Severity;
import io.swarmdns.zone.check.Finding;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Follows the targets of a zone's records through the cluster's zones, and optionally through a
/// resolver. Blocks; not thread-safe.
final class DanglingTargets {
  private final ClusterView view;
  private final OutsideHosts outside;
  private final FindingList findings;

  /// The advice of the zone's own checks about some targets. An entry is removed when its record is
  /// reported here.
  private final Map<RecordTarget, Finding> ownFindings;

  private final List<Chain> batch = new ArrayList<>();
  private boolean lacksOwnFindings;

  /// @param end the name that the chain has reached
  /// @param isInternal whether that name comes from a private zone or a view
  private record Chain(RecordTarget record, DomainName end, boolean isInternal) {}

  DanglingTargets(
      ClusterView view,
      OutsideHosts outside,
      FindingList findings,
      Map<RecordTarget, Finding> ownFindings) {
    this.view = view;
    this.outside = outside;
    this.findings = findings;
    this.ownFindings = ownFindings;
  }

  /// Assumes that the zone's own checks, which have not run, report each CNAME target in the zone.
  void assumeOwnFindings() {
    lacksOwnFindings = true;
  }

  void add(RecordTarget record) {
    if (!record.isAcmeChallenge()) {
      batch.add(new Chain(record, record.target(), /* isInternal= */ false));
    }
    if (batch.size() == NameLookups.NAMES_MAX) {
      finish();
    }
  }

  /// Follows the targets that were added since the last call.
  void finish() {
    var leaving = new ArrayList<Chain>();
    List<Chain> open = batch;
    for (int hops = 0; hops < ClusterView.HOPS_MAX && !open.isEmpty(); hops++) {
      view.prefetch(findings.zone(), open.stream().map(Chain::end).toList());
      var next = new ArrayList<Chain>();
      open.forEach(chain -> step(chain, next, leaving));
      open = next;
    }
    for (var chain : open) {
      report(
          chain,
          "is part of a loop, or of a chain of more than " + ClusterView.HOPS_MAX + " aliases");
    }
    resolve(leaving);
    batch.clear();
  }

  private void step(Chain chain, List<Chain> next, List<Chain> leaving) {
    var result = view.lookUp(findings.zone(), chain.end());
    if (result.zone().isEmpty()) {
      leaving.add(chain);
      return;
    }
    var zone = result.zone().get();
    var state = result.state();
    var scope = result.privateZone().map(it -> " outside the private zone " + it).orElse("");
    switch (state.getKind()) {
      case CNAME, ALIAS ->
          next.add(
              new Chain(chain.record(), DomainName.parse(state.getNext()), !view.isPublic(zone)));
      case DELEGATED -> leaving.add(chain);
      case NXDOMAIN -> report(chain, "does not exist" + scope);
      case NO_ADDRESS -> reportNoAddress(chain, scope);
      case ADDRESS -> {}
      case UNKNOWN, UNRECOGNIZED ->
          subject(chain)
              .unknown("the target was not checked, because zone " + zone + " is unavailable");
    }
    // The zone's own checks can report a CNAME record only if it is in the zone.
    boolean isReported =
        zone.equals(findings.zone())
            && (lacksOwnFindings || ownFindings.containsKey(chain.record()));
    if (state.getKind() == Kind.CNAME && !isReported) {
      reportCname(chain);
    }
  }

  private void resolve(List<Chain> leaving) {
    // The check of delegations resolves the name servers.
    leaving.removeIf(chain -> chain.isInternal() || chain.record().type() == RrType.NS);
    var hosts = outside.resolve(leaving.stream().map(Chain::end).collect(Collectors.toSet()));
    for (var chain : leaving) {
      var host = hosts.get(chain.end());
      if (host == null) {
        continue;
      }
      if (host.kind() == Kind.NXDOMAIN) {
        report(chain, "does not exist (NXDOMAIN)");
      } else if (host.kind() == Kind.NO_ADDRESS) {
        reportNoAddress(chain, "");
      } else if (host.kind() == Kind.UNKNOWN) {
        subject(chain).unknown(chain.end() + " was not checked: " + host.failure());
      }
    }
  }

  private void reportCname(Chain chain) {
    var record = chain.record();
    if (record.needsHostName() && chain.end().equals(record.target())) {
      findings
          .about(FindingCode.RECORD, record.owner(), record.type())
          .ofRecord(record.dataText())
          .warning(
              "the target " + record.target() + " is a CNAME",
              "use the canonical name; see RFC 2181 §10.3");
    }
  }

  private void reportNoAddress(Chain chain, String scope) {
    if (chain.record().needsHostName() || chain.record().type() == RrType.ALIAS) {
      report(chain, "has no A or AAAA record" + scope);
    }
  }

  private void report(Chain chain, String problem) {
    var record = chain.record();
    var via = chain.end().equals(record.target()) ? "" : " leads to " + chain.end() + ", which";
    var subject = subject(chain);
    var advice = "correct the target, or delete the record";
    var own = ownFindings.remove(record);
    if (own != null && via.isEmpty()) {
      subject.ofZoneFile(own.message());
      advice = own.advice();
    }
    subject.add(
        record.mayBeUnused() ? Severity.WARNING : Severity.ERROR,
        "the target " + record.target() + via + " " + problem,
        advice);
  }

  private FindingList.Subject subject(Chain chain) {
    var record = chain.record();
    return findings
        .about(FindingList.DANGLING, record.owner(), record.type())
        .ofRecord(record.dataText())
        .ofChain(record.target(), chain.end());
  }
}
