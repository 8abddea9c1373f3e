package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetData;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The records at one owner name, separated for the signer into zone data and DNSSEC records.
///
/// @param data the RRsets by type, excluding RRSIG, NSEC and NSEC3
/// @param link the name's NSEC or NSEC3 RRset, by type
/// @param signatures all RRSIG records at the name, under the type RRSIG; empty if there are none
/// @param exists whether the name exists in the zone; false for a name that only owns an NSEC3
///   record
record NameContent(
    DomainName owner,
    SortedMap<Integer, RRsetData> data,
    Map<Integer, RRsetData> link,
    Map<Integer, RRsetData> signatures,
    boolean exists,
    boolean isApex,
    boolean isOccluded) {

  /// Reads the records at a name.
  ///
  /// @param node the name's node, or 0 if the name does not exist
  static NameContent read(DomainName owner, long node, NodeRRsets rrsets) {
    var data = new TreeMap<Integer, RRsetData>();
    var link = new TreeMap<Integer, RRsetData>();
    var signatures = new TreeMap<Integer, RRsetData>();
    if (node == 0) {
      return new NameContent(owner, data, link, signatures, false, false, false);
    }
    rrsets.read(node);
    for (int i = 0; i < rrsets.count(); i++) {
      int type = rrsets.type(i);
      var to =
          switch (type) {
            case RrType.RRSIG -> signatures;
            case RrType.NSEC, RrType.NSEC3 -> link;
            default -> data;
          };
      to.put(type, rrsets.data(i));
    }
    return new NameContent(
        owner,
        data,
        link,
        signatures,
        !OwnerNode.has(node, OwnerNode.NSEC3_ONLY),
        OwnerNode.has(node, OwnerNode.APEX),
        OwnerNode.isOccluded(node));
  }

  /// Returns a copy without the RRSIG, NSEC and NSEC3 records.
  NameContent unsigned() {
    return unsigned(data);
  }

  NameContent unsigned(SortedMap<Integer, RRsetData> other) {
    return new NameContent(owner, other, Map.of(), Map.of(), exists, isApex, isOccluded);
  }

  /// Returns a copy with the signatures that the same name in another zone has for identical
  /// RRsets.
  ///
  /// @param ownLink the NSEC or NSEC3 RRset that this name must have, by type
  NameContent withSignaturesOf(NameContent other, Map<Integer, RRsetData> ownLink) {
    var usable =
        other.signatures.values().stream()
            .flatMap(all -> all.records().stream())
            .filter(signature -> {
              int type = RRsetData.covered(signature);
              return Objects.equals(data.get(type), other.data.get(type))
                  && Objects.equals(ownLink.get(type), other.link.get(type));
            })
            .toList();
    var reused = Map.of(RrType.RRSIG, new RRsetData(0, usable));
    return new NameContent(owner, data, ownLink, reused, exists, isApex, isOccluded);
  }

  boolean isDelegation() {
    return !isApex && data.containsKey(RrType.NS);
  }

  /// Returns whether the zone is authoritative for this name's RRset of the given type, and must
  /// therefore sign it (RFC 4035 §2.2).
  boolean isSigned(int type) {
    return !isOccluded && (!isDelegation() || type == RrType.DS || type == RrType.NSEC);
  }

  /// Builds the type bitmap for the name's NSEC or NSEC3 record. The bitmap lists the types for
  /// which the zone is authoritative. At a delegation, it also lists NS.
  ///
  /// @param linkType NSEC or NSEC3; an NSEC record is at the name itself, so its bitmap always
  ///   lists NSEC and RRSIG
  byte[] bitmap(int linkType) {
    var types = new TreeSet<Integer>();
    data.keySet().stream()
        .filter(type -> isSigned(type) || isDelegation() && type == RrType.NS)
        .forEach(types::add);
    if (linkType == RrType.NSEC) {
      types.add(RrType.NSEC);
      types.add(RrType.RRSIG);
    } else if (types.stream().anyMatch(this::isSigned)) {
      types.add(RrType.RRSIG);
    }
    return bitmap(types);
  }

  private static byte[] bitmap(NavigableSet<Integer> types) {
    var bitmap = new ByteArrayOutputStream();
    while (!types.isEmpty()) {
      int window = types.getFirst() >> 8;
      var inWindow = types.headSet((window + 1) << 8);
      byte[] bits = new byte[(inWindow.getLast() >> 3 & 31) + 1];
      inWindow.forEach(type -> bits[type >> 3 & 31] |= (byte) (0x80 >> (type & 7)));
      bitmap.write(window);
      bitmap.write(bits.length);
      bitmap.writeBytes(bits);
      inWindow.clear();
    }
    return bitmap.toByteArray();
  }
}
