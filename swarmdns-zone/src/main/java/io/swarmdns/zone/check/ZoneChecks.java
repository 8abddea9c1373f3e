package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceChecks;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem.Severity;
import java.lang.ref.Reference;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks a whole zone version. Errors prevent the zone from being served, and warnings point out
/// likely mistakes. These are the checks of named-checkzone and kzonecheck that do not need a
/// resolver.
///
/// The caller must keep the version from being freed during a check. Immutable and thread-safe.
///
/// @param hasher the name hasher with which the zone versions were built
/// @param wholeZones where the whole zones that are passed to [#errors] come from
public record ZoneChecks(NameHash hasher, WholeZones wholeZones) implements ZoneValidator {
  /// Specifies whether whole zones have been checked before they reach the zone store.
  public enum WholeZones {
    UNCHECKED,

    /// Each zone comes from a loader, which has checked it and applied its `$ALLOW-ERRORS`
    /// directives, or has been served before. Only the apex is checked again, and the names at
    /// which RRsets from an UPDATE may have been merged into the zone.
    LOADED
  }

  public ZoneChecks(NameHash hasher) {
    this(hasher, WholeZones.UNCHECKED);
  }

  /// Returns whether the RRsets of one name, by type, can be loaded from a zone file only with an
  /// `$ALLOW-ERRORS` directive. Such RRsets can come only from a primary server.
  public static boolean needsAllowErrors(Map<Integer, RRsetData> rrsets) {
    var types = rrsets.keySet();
    return types.contains(RrType.SOA) && !types.contains(RrType.NS)
        || types.contains(RrType.CNAME) && !types.stream().allMatch(CheckedNode::mayJoinCname)
        || Stream.of(RrType.CNAME, RrType.DNAME)
            .map(rrsets::get)
            .anyMatch(rrset -> rrset != null && rrset.records().size() > 1);
  }

  /// Checks a zone from a backup like a zone file that has `$ALLOW-ERRORS` for every name.
  public static List<Finding> ofSavedZone(ZoneVersion version, Instant now, NameHash hasher) {
    return ofSavedZone(version, now, hasher, new Findings(_ -> true));
  }

  static List<Finding> ofSavedZone(
      ZoneVersion version, Instant now, NameHash hasher, Findings findings) {
    var name = new ParsedName(hasher);
    try {
      return findings(
          version,
          now,
          name,
          findings,
          (owner, type) -> SourceRecord.isDerived(version, owner, type));
    } finally {
      Reference.reachabilityFence(name); // It owns off-heap memory.
    }
  }

  /// Returns up to [Findings#EACH_MAX] errors and as many warnings. The findings about individual
  /// names come first, in canonical order, followed by the warnings about the zone as a whole.
  ///
  /// @param now the time against which signature validity is checked
  /// @param name a working buffer for lookups, created with the same hasher as the version
  static List<Finding> findings(
      ZoneVersion version, Instant now, ParsedName name, Predicate<DomainName> allowsErrors) {
    return findings(version, now, name, new Findings(allowsErrors), (_, _) -> false);
  }

  /// @param isDerived selects the RRsets that a source record has produced, and so cannot conflict
  ///   with
  private static List<Finding> findings(
      ZoneVersion version,
      Instant now,
      ParsedName name,
      Findings findings,
      BiPredicate<DomainName, Integer> isDerived) {
    var node = new CheckedNode(version.origin());
    var transfers = new TransferChecks(version, node, findings);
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
      transfers.rrsets();
      if (!node.has(OwnerNode.OCCLUDED)) {
        targets.check(node);
      }
      chain.check(node);
      if (version.isSigned()) {
        signatures.check(node);
      }
    }
    ApexChecks.warnings(node.at(version.apex()), hasNsec3, findings);
    checkSources(version, SourceRecord.in(version), name, isDerived, findings);
    signatures.report(findings);
    chain.report(findings);
    return findings.list();
  }

  private static void checkSources(
      ZoneVersion version,
      List<SourceRecord> sources,
      ParsedName name,
      BiPredicate<DomainName, Integer> isDerived,
      Findings findings) {
    var names = new NodeFinder(version, name);

    var reader = new NodeRRsets(version.origin());
    Function<DomainName, Map<Integer, RRsetData>> rrsetsAt =
        owner -> {
          var rrsets = new TreeMap<>(version.notes().at(owner));
          long address = names.setName(owner.wire()) ? names.find(0) : 0;
          if (address != 0) {
            reader.read(address);
            for (int i = 0; i < reader.count(); i++) {
              if (!isDerived.test(owner, reader.type(i))) {
                rrsets.put(reader.type(i), reader.data(i));
              }
            }
          }
          return rrsets;
        };
    for (var source : sources) {
      SourceChecks.contentError(source)
          .or(() -> SourceChecks.conflict(source, version.origin(), rrsetsAt))
          .ifPresent(error -> findings.error(source.owner(), source.type(), 1, error, ""));
    }
  }

  /// Returns the zone's errors, without its warnings. Finding the errors requires no name lookups.
  @Override
  public List<EditError> errors(ZoneVersion version) {
    if (wholeZones == WholeZones.LOADED) {
      var updated = version.updated().all().stream().map(UpdatedRRsets.Key::owner).distinct();
      var atApex =
          new Findings(_ -> true); // The loader may have accepted an apex without NS records.
      ApexChecks.errors(new CheckedNode(version.origin()).at(version.apex()), atApex);
      var findings = new Findings();
      findErrorsAt(version, updated.toList(), findings);
      return Stream.concat(atApex.list().stream(), findings.list().stream())
          .filter(finding -> finding.severity() == Severity.ERROR)
          .map(Finding::toError)
          .toList();
    }
    var findings = new Findings();
    var node = new CheckedNode(version.origin());
    ApexChecks.errors(node.at(version.apex()), findings);
    var nodes = version.nodes();
    for (long at = nodes.next(); at != 0 && !findings.full(); at = nodes.next()) {
      NodeChecks.errors(node.at(at), findings);
    }
    return errorsOf(findings);
  }

  /// Returns the errors at the edited names and the apex. The other names need no check, because
  /// each error depends only on the records of a single name.
  @Override
  public List<EditError> errorsAt(ZoneVersion version, List<DomainName> edited) {
    var findings = new Findings();
    ApexChecks.errors(new CheckedNode(version.origin()).at(version.apex()), findings);
    findErrorsAt(version, edited, findings);
    return errorsOf(findings);
  }

  private void findErrorsAt(ZoneVersion version, List<DomainName> edited, Findings findings) {
    var node = new CheckedNode(version.origin());
    var names = new NodeFinder(version, new ParsedName(hasher));
    for (var name : edited) {
      long at = names.setName(name.wire()) ? names.find(0) : 0;
      if (at != 0) {
        NodeChecks.errors(node.at(at), findings);
      }
    }
  }

  @Override
  public List<EditError> errorsInNewRecords(ZoneVersion after, List<RRsetChange> changes) {
    var findings = new Findings();
    var transfers = new TransferChecks(after, new CheckedNode(after.origin()), findings);
    var lookup = new OwnerLookup(hasher);
    changes.forEach(change -> transfers.newRecords(change, lookup));
    return errorsOf(findings);
  }

  /// Returns the warnings for the edited names.
  List<Finding> warningsAt(ZoneVersion version, Collection<DomainName> edited, Findings findings) {
    var node = new CheckedNode(version.origin());
    var lookup = new OwnerLookup(hasher);
    var targets = new TargetChecks(version, new ParsedName(hasher), findings);
    var transfers = new TransferChecks(version, node, findings);
    for (var name : edited) {
      if (node.moveTo(name, version, lookup)) {
        NodeChecks.warnings(node, findings);
        transfers.rrsets();
        if (!node.has(OwnerNode.OCCLUDED)) {
          targets.check(node);
        }
      }
    }
    return findings.list();
  }

  /// Finds the errors of the source records at some names, such as an ALIAS record whose target
  /// leads back to it.
  void sourceErrorsAt(ZoneVersion version, Collection<DomainName> names, Findings findings) {
    var name = new ParsedName(hasher);
    try {
      checkSources(
          version,
          names.stream().flatMap(owner -> SourceRecord.at(version, owner).stream()).toList(),
          name,
          (owner, type) -> SourceRecord.isDerived(version, owner, type),
          findings);
    } finally {
      Reference.reachabilityFence(name); // It owns off-heap memory.
    }
  }

  @Override
  public List<EditError> unsignedBy(
      ZoneVersion before, ZoneVersion after, List<RRsetChange> edited) {
    var soa = SignedEdits.soaError(before, after);
    return soa.isPresent()
        ? List.of(soa.get())
        : new SignedEdits(after, new NodeFinder(after, new ParsedName(hasher))).errors(edited);
  }

  private static List<EditError> errorsOf(Findings findings) {
    return findings.list().stream().map(Finding::toError).toList();
  }
}
