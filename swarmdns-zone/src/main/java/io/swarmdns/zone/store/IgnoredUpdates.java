package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import java.util.Set;

/// Filters the operations of a DNS UPDATE. RFC 2136 §3.4.2 requires a server to ignore certain
/// operations that would make the zone invalid. The remaining operations are still applied, as
/// clients expect. Stateless.
final class IgnoredUpdates {
  /// The types that may coexist with a CNAME at the same name (RFC 2181 §10.1, RFC 4035 §2.5).
  private static final Set<Integer> BESIDE_CNAME = Set.of(RrType.KEY, RrType.RRSIG, RrType.NSEC);

  private IgnoredUpdates() {}

  /// Applies the operation unless RFC 2136 §3.4.2 requires it to be ignored.
  static void applyUnlessIgnored(ZoneDraft draft, EditOperation step) {
    boolean isPassedOver =
        switch (step) {
          case EditOperation.AddRecords add -> isAdditionIgnored(draft, add);
          case EditOperation.RemoveRecords(var owner, int type, var records) ->
              type == RrType.SOA || leavesNoNameServer(draft, owner, type, records);
          case EditOperation.DeleteRRset(var owner, int type) ->
              owner.equals(draft.origin()) && (type == RrType.SOA || type == RrType.NS);
          case EditOperation.SetRRset _, EditOperation.DeleteName _, EditOperation.Derive _ ->
              false;
        };
    if (!isPassedOver) {
      EditResolver.apply(draft, step);
    }
  }

  private static boolean isAdditionIgnored(ZoneDraft draft, EditOperation.AddRecords add) {
    int type = add.type();
    if (type == RrType.SOA) {
      var present = draft.get(add.owner(), type);
      return present == null
          || !SerialArithmetic.isAbove(
              Soa.serial(new RRsetData(0, add.records())), Soa.serial(present));
    }
    if (BESIDE_CNAME.contains(type)) {
      return false;
    }
    return draft.types(add.owner()).stream()
        .filter(other -> !BESIDE_CNAME.contains(other))
        .anyMatch(other -> (type == RrType.CNAME) != (other == RrType.CNAME));
  }

  /// Returns whether removing the records would leave the apex without an NS record.
  private static boolean leavesNoNameServer(
      ZoneDraft draft, DomainName owner, int type, List<byte[]> removed) {
    if (type != RrType.NS || !owner.equals(draft.origin())) {
      return false;
    }
    var present = draft.get(owner, type);
    var gone = new RRsetData(0, removed);
    return present != null
        && present.records().stream().allMatch(data -> gone.contains(type, data));
  }
}
