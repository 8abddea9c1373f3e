package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Computes all signatures that one name must have. Existing signatures are reused until they are
/// due for renewal.
///
/// @param origin the zone name
record NameSignatures(DomainName origin, SigningPlan plan) {
  /// Returns the RDATA of all RRSIG records for the name.
  ///
  /// @param link the NSEC or NSEC3 RRset that the name must have, by type; all other RRsets are
  ///   taken from `name`
  List<byte[]> of(NameContent name, Map<Integer, RRsetData> link) {
    var signed = new TreeMap<>(name.data());
    signed.putAll(link);
    var there = name.signatures().get(RrType.RRSIG);
    var signatures = new ArrayList<byte[]>();
    signed.forEach((type, rrset) -> {
      if (name.isSigned(type)) {
        boolean isOther = link.containsKey(type) && !rrset.equals(name.link().get(type));
        List<byte[]> old = there == null || isOther ? List.of() : there.records();
        for (var key : plan.signers(type, name.isApex())) {
          signatures.add(signature(name.owner(), type, rrset, key, old));
        }
      }
    });
    return signatures;
  }

  /// Returns the signature by one key, which is taken from `old` if one of those is still fresh.
  byte[] signature(DomainName owner, int type, RRsetData rrset, ZoneKey key, List<byte[]> old) {
    var made = key.offlineSignature(type);
    for (byte[] each : old) {
      if (RRsetData.covered(each) == type
          && (made.isPresent() ? Arrays.equals(each, made.get()) : isFresh(each, key))) {
        return each;
      }
    }
    return made.orElseGet(() -> Signature.make(origin, owner, type, rrset, key, plan.times()));
  }

  private boolean isFresh(byte[] signature, ZoneKey key) {
    return Signature.isBy(signature, key)
        && plan.times().isGood(Signature.begin(signature), Signature.end(signature));
  }
}
