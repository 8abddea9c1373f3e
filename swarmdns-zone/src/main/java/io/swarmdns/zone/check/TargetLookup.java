package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ZoneVersion;

/// Finds out what a name that an NS, MX or SRV record points at is in this zone. Not thread-safe.
final class TargetLookup {
  /// What the target is.
  enum Target {
    /// Not in the zone: nobody here can tell.
    ELSEWHERE,
    /// It has addresses.
    ADDRESS,
    /// A CNAME.
    ALIAS,
    /// It exists, or does not, and has no addresses.
    NO_ADDRESS,
    /// Below a DNAME.
    BELOW_DNAME,
    /// At or below a zone cut, with glue.
    GLUE,
    /// At or below a zone cut, without.
    NO_GLUE
  }

  private final NodeFinder names;

  /// @param name is overwritten with what is looked for
  TargetLookup(ZoneVersion version, ParsedName name) {
    names = new NodeFinder(version, name);
  }

  /// What the name, in wire format, is here: from the apex down, as an answer would be looked up.
  Target lookup(byte[] target) {
    if (!names.setName(target)) {
      return Target.ELSEWHERE;
    }
    long node = names.find(names.depth());
    for (int label = names.depth() - 1; label >= 0; label--) {
      if (OwnerNode.has(node, OwnerNode.DNAME)) {
        return Target.BELOW_DNAME;
      }
      long next = names.find(label);
      if (next == 0) {
        return synthesised(target, node, names.offset(label + 1));
      }
      node = next;
      if (OwnerNode.has(node, OwnerNode.CUT)) {
        long exact = names.find(0);
        return exact != 0 && hasAddress(exact) ? Target.GLUE : Target.NO_GLUE;
      }
    }
    return classify(node);
  }

  /// RFC 4592 §3.3.1: what the wildcard below the closest encloser says.
  ///
  /// @param from where in the target the encloser's name begins
  private Target synthesised(byte[] target, long encloser, int from) {
    int length = 2 + target.length - from;
    if (!OwnerNode.has(encloser, OwnerNode.WILDCARD_BELOW) || length > DomainName.LENGTH_MAX) {
      return Target.NO_ADDRESS;
    }
    byte[] source = new byte[length];
    source[0] = 1;
    source[1] = '*';
    System.arraycopy(target, from, source, 2, target.length - from);
    long node = names.setName(source) ? names.find(0) : 0; // done with the target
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
