package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.function.IntPredicate;

/// A cursor that points to the zone node currently being checked. Not thread-safe.
final class CheckedNode {
  private static final int CUT_OR_DNAME = OwnerNode.CUT | OwnerNode.DNAME;

  private final DomainName origin;
  private long node;

  /// The most recently visited node that is a zone cut or has a DNAME. In canonical order, the
  /// names below such a node come directly after it.
  private long above;

  /// The highest node with a DNAME at or above the current node, or 0 if there is none.
  private long dname;

  CheckedNode(DomainName origin) {
    this.origin = origin;
  }

  /// Moves the cursor to a node. [#above] is correct only if nodes are visited in canonical order.
  CheckedNode at(long address) {
    node = address;
    if (has(CUT_OR_DNAME) && !has(OwnerNode.OCCLUDED)) {
      above = node;
    }
    if (dname == 0 || !owner().isAtOrBelow(NodeNames.absolute(dname, origin))) {
      dname = has(OwnerNode.DNAME) ? node : 0;
    }
    return this;
  }

  /// Moves the cursor to a name by way of its ancestors, so that any zone cut or DNAME above the
  /// name is recorded. Returns false if the name does not exist.
  boolean moveTo(DomainName name, ZoneVersion version, OwnerLookup lookup) {
    long at = 0;
    dname = 0;
    for (var each : name.upwards().takeWhile(it -> it.isAtOrBelow(origin)).toList().reversed()) {
      at = lookup.find(version, each);
      if (at != 0) {
        at(at);
      }
    }
    return at != 0;
  }

  long address() {
    return node;
  }

  boolean has(int flags) {
    return (OwnerNode.flags(node) & flags) != 0;
  }

  /// Returns the node's RRset of the given type, or 0 if there is none.
  long rrset(int type) {
    return OwnerNode.rrset(node, type);
  }

  DomainName owner() {
    return NodeNames.absolute(node, origin);
  }

  /// Returns the name of the zone cut or DNAME that occludes the current node.
  DomainName above() {
    return NodeNames.absolute(above, origin);
  }

  /// Returns the node of a DNAME above the current node, or 0 if there is none. Below a DNAME, not
  /// even glue is used.
  long dnameAbove() {
    return dname == node ? 0 : dname;
  }

  /// A check that is applied to each RRset of the node.
  interface RRsetCheck {
    void check(int type, long rrset);
  }

  void forEachRRset(RRsetCheck check) {
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--) {
      check.check(RRset.type(rrset), rrset);
      rrset += RRset.size(rrset);
    }
  }

  /// Returns the mnemonics of the node's record types that match the predicate, separated by
  /// commas.
  String types(IntPredicate which) {
    if (firstType(which) == 0) {
      return "";
    }
    var names = new StringBuilder();
    forEachRRset((type, _) -> {
      if (which.test(type)) {
        names.append(names.isEmpty() ? "" : ", ").append(RecordTypes.name(type));
      }
    });
    return names.toString();
  }

  /// Returns the lowest record type at the node that matches the predicate, or 0 if none matches.
  int firstType(IntPredicate which) {
    long rrset = OwnerNode.firstRRset(node);
    for (int left = OwnerNode.rrsetCount(node); left > 0; left--, rrset += RRset.size(rrset)) {
      if (which.test(RRset.type(rrset))) {
        return RRset.type(rrset);
      }
    }
    return 0;
  }

  /// Returns whether records of the type may coexist with a CNAME (RFC 2181 §10.1, RFC 4034 §4).
  static boolean mayJoinCname(int type) {
    return switch (type) {
      case RrType.CNAME, RrType.RRSIG, RrType.NSEC, RrType.KEY -> true;
      default -> false;
    };
  }
}
