package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Resolves the target of an NS, MX or SRV record within a zone and classifies the result. Not
/// thread-safe.
final class TargetLookup {
  /// The result of resolving a target name.
  enum Target {
    /// The target is outside the zone and cannot be checked.
    ELSEWHERE,
    /// The target has an A or AAAA record.
    ADDRESS,
    /// The target is an alias (CNAME).
    ALIAS,
    /// The target does not exist, or has no A or AAAA record.
    NO_ADDRESS,
    /// The target is below a DNAME.
    BELOW_DNAME,
    /// The target is at or below a zone cut, and has glue.
    GLUE,
    /// The target is at or below a zone cut, and has no glue.
    NO_GLUE
  }

  private final ZoneVersion version;
  private final NodeFinder names;

  /// @param name a working buffer, which is overwritten with each name that is looked up
  TargetLookup(ZoneVersion version, ParsedName name) {
    this.version = version;
    names = new NodeFinder(version, name);
  }

  /// Classifies a wire-format target name by searching from the zone apex downwards, as for a
  /// query.
  Target lookup(byte[] target) {
    if (!names.setName(target)) {
      return Target.ELSEWHERE;
    }
    if (!version.notes().isEmpty()
        && SourceRecord.isDerived(version, DomainName.ofWire(target, 0, target.length), RrType.A)) {
      return Target.ADDRESS; // A zone file does not contain the addresses yet.
    }
    long node = names.find(names.depth());
    for (int label = names.depth() - 1; label >= 0; label--) {
      if (OwnerNode.has(node, OwnerNode.DNAME)) {
        return Target.BELOW_DNAME;
      }
      long next = names.find(label);
      if (next == 0) {
        var derived = bySources(target, names.offset(label));
        return derived.isPresent()
            ? derived.get()
            : synthesised(target, node, names.offset(label + 1));
      }
      node = next;
      if (OwnerNode.has(node, OwnerNode.CUT)) {
        long exact = names.find(0);
        return exact != 0 && hasAddress(exact) ? Target.GLUE : Target.NO_GLUE;
      }
    }
    return classify(node);
  }

  /// Classifies a target by the source records near it, whose names have no nodes until their
  /// records are derived. Returns empty if no such record matters.
  ///
  /// @param missing the offset in `target` of the highest name that has no node
  private Optional<Target> bySources(byte[] target, int missing) {
    if (version.notes().isEmpty()) {
      return Optional.empty();
    }
    var name = DomainName.ofWire(target, 0, target.length);
    var top = DomainName.ofWire(target, missing, target.length - missing);
    var encloser =
        name.upwards().takeWhile(it -> it.isAtOrBelow(top)).filter(this::hasSources).findFirst();
    if (encloser.equals(Optional.of(name))) {
      return Optional.of(Target.NO_ADDRESS);
    }
    var parent = encloser.or(top::parent).orElseThrow();
    var wildcard = DomainName.parse("*." + (parent.equals(DomainName.ROOT) ? "" : parent));
    return SourceRecord.isDerived(version, wildcard, RrType.A)
        ? Optional.of(Target.ADDRESS)
        : encloser.map(_ -> Target.NO_ADDRESS);
  }

  private boolean hasSources(DomainName top) {
    return SourceRecord.atOrBelow(version, top).findAny().isPresent();
  }

  /// Classifies a non-existent target by the wildcard below its closest encloser (RFC 4592 §3.3.1).
  ///
  /// @param from the offset in `target` at which the closest encloser starts
  private Target synthesised(byte[] target, long encloser, int from) {
    int length = 2 + target.length - from;
    if (!OwnerNode.has(encloser, OwnerNode.WILDCARD_BELOW) || length > DomainName.LENGTH_MAX) {
      return Target.NO_ADDRESS;
    }
    byte[] source = new byte[length];
    source[0] = 1;
    source[1] = '*';
    System.arraycopy(target, from, source, 2, target.length - from);
    // This overwrites the target name in `names`, where it is no longer needed.
    long node = names.setName(source) ? names.find(0) : 0;
    return node == 0 ? Target.NO_ADDRESS : classify(node);
  }

  private static Target classify(long node) {
    if (OwnerNode.has(node, OwnerNode.CNAME)) {
      return Target.ALIAS;
    }
    return hasAddress(node) ? Target.ADDRESS : Target.NO_ADDRESS;
  }

  private static boolean hasAddress(long node) {
    return OwnerNode.rrset(node, RrType.A) != 0 || OwnerNode.rrset(node, RrType.AAAA) != 0;
  }
}
