package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// Checks a whole zone version: errors, for which a zone must not be served, and warnings, which
/// its author should know of (the checks of named-checkzone and kzonecheck that need no resolver).
///
/// The caller keeps the version from being freed meanwhile. Immutable, thread-safe.
///
/// @param hasher the one that the versions were built with
public record ZoneChecks(NameHash hasher) implements ZoneValidator {

  /// All findings, errors and warnings each up to [Findings#EACH_MAX], in canonical order but for
  /// those about the zone as a whole, which come last.
  ///
  /// @param now decides which signatures have expired
  /// @param name is overwritten with what is looked up in the version; of the hasher that it was
  ///   built with
  static List<Finding> findings(ZoneVersion version, Instant now, ParsedName name) {
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    var targets = new TargetChecks(version, name, findings);
    var signatures = new SignatureChecks(now);
    var chain = new NsecChainChecks(version);
    boolean hasNsec3 = false;
    ApexChecks.errors(node.at(version.apex()), findings);
    var nodes = version.nodes();
    for (long at = nodes.next(); at != 0 && !findings.full(); at = nodes.next()) {
      node.at(at);
      hasNsec3 |= node.has(OwnerNode.NSEC3_ONLY);
      NodeChecks.errors(node, findings);
      NodeChecks.warnings(node, findings);
      if (!node.has(OwnerNode.OCCLUDED)) {
        targets.check(node);
      }
      chain.check(node);
      if (version.isSigned()) {
        signatures.check(node);
      }
    }
    ApexChecks.warnings(node.at(version.apex()), hasNsec3, findings);
    signatures.report(findings);
    chain.report(findings);
    return findings.list();
  }

  /// The errors alone, which takes no lookups.
  @Override
  public List<String> errors(ZoneVersion version) {
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    ApexChecks.errors(node.at(version.apex()), findings);
    var nodes = version.nodes();
    for (long at = nodes.next(); at != 0 && !findings.full(); at = nodes.next()) {
      NodeChecks.errors(node.at(at), findings);
    }
    return texts(findings);
  }

  /// Every error is a matter of one node, so that the edited ones and the apex are enough.
  @Override
  public List<String> errorsAt(ZoneVersion version, List<DomainName> edited) {
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    ApexChecks.errors(node.at(version.apex()), findings);
    var names = new NodeFinder(version, new ParsedName(hasher));
    for (var name : edited) {
      long at = names.setName(name.wire()) ? names.find(0) : 0;
      if (at != 0) {
        NodeChecks.errors(node.at(at), findings);
      }
    }
    return texts(findings);
  }

  /// What an author should know of these names.
  public List<Finding> warningsAt(ZoneVersion version, List<DomainName> edited) {
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    var names = new NodeFinder(version, new ParsedName(hasher));
    var targets = new TargetChecks(version, new ParsedName(hasher), findings);
    for (var name : edited) {
      if (!names.setName(name.wire())) {
        continue;
      }
      long at = 0;
      for (int label = names.depth(); label >= 0; label--) {
        at = names.find(label);
        if (at != 0) {
          node.at(at); // those above tell whether it is delegated
        }
      }
      if (at != 0) {
        NodeChecks.warnings(node, findings);
        if (!node.has(OwnerNode.OCCLUDED)) {
          targets.check(node);
        }
      }
    }
    return findings.list();
  }

  /// What leads to these names, and to no address. Reads the whole zone.
  public List<Finding> leadingTo(ZoneVersion version, Set<DomainName> names) {
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    var targets = new TargetChecks(version, new ParsedName(hasher), findings, names::contains);
    var nodes = version.nodes();
    for (long at = nodes.next(); at != 0; at = nodes.next()) {
      targets.check(node.at(at));
    }
    return findings.list();
  }

  @Override
  public List<String> unsignedBy(ZoneVersion before, ZoneVersion after, List<RRsetChange> edited) {
    var soa = SignedEdits.soaError(before, after);
    return soa.isPresent()
        ? List.of(soa.get())
        : new SignedEdits(after, new NodeFinder(after, new ParsedName(hasher))).errors(edited);
  }

  private static List<String> texts(Findings findings) {
    return findings.list().stream().map(Finding::toString).toList();
  }
}
