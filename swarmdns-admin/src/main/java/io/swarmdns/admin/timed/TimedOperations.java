package io.swarmdns.admin.timed;

import io.swarmdns.admin.finding.change.OperationTarget;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.timed.TimedChangeRefused;
import io.swarmdns.authority.timed.TimedRRset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.Timing;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/// The operations of a new timed change.
record TimedOperations(ZoneId zone, List<Operation> all, Timing timing) {

  static TimedOperations of(Actor actor, TimedEditRequest request) throws TimedChangeRefused {
    var edits = request.getEdit().getChangeset().getZonesList();
    if (edits.size() != 1) {
      throw Arguments.invalid("a timed change must concern exactly one zone");
    }
    var edit = edits.getFirst();
    var zone = actor.requireZone(edit.getOrigin());
    var all = edit.getOperations().getOperationsList();
    if (!edit.hasOperations()
        || edit.getOperations().getDynamic()
        || !all.stream().allMatch(TimedOperations::changesOnlyRecords)) {
      throw new TimedChangeRefused(
          Refused.Kind.INVALID,
          zone,
          "a timed change can only set, add and delete records",
          "change comments, disabled records and the zone's properties in a separate change");
    }
    return new TimedOperations(zone, all, request.getTiming());
  }

  private static boolean changesOnlyRecords(Operation operation) {
    return switch (operation.getOperationCase()) {
      case SET, ADD, REMOVE_RECORDS, REMOVE_RRSET, REMOVE_NAME ->
          operation.getMoveNotesTo().isEmpty();
      case PATCH, PTR_SOURCES, RESET, OPERATION_NOT_SET -> false;
    };
  }

  /// Selects the RRsets that the change needs for itself. A TTL belongs to a whole RRset, and a
  /// deleted record must not return to an RRset that another writer has replaced. The operations
  /// must have passed the preview.
  BiPredicate<DomainName, Integer> replacedRRsets() {
    var replaced = new HashSet<UpdatedRRsets.Key>();
    for (var operation : all) {
      boolean shares =
          operation.hasAdd() || (operation.hasRemoveRecords() && !timing.hasForSeconds());
      if (!shares) {
        replaced.add(key(operation));
      }
    }
    return (owner, type) ->
        timing.hasLowerTtlSeconds()
            || replaced.contains(new UpdatedRRsets.Key(owner, type))
            || replaced.contains(new UpdatedRRsets.Key(owner, RrType.ANY));
  }

  /// Returns the RRsets on whose present content the operations have no effect, or only a partial
  /// one. The type ANY stands for a whole name.
  ///
  /// @param rrsets the effect of the operations
  Set<UpdatedRRsets.Key> skipped(List<TimedRRset> rrsets) {
    var recordCounts = new HashMap<UpdatedRRsets.Key, Integer>();
    for (var operation : all) {
      int count =
          operation.getAdd().getRecordsCount() + operation.getRemoveRecords().getRecordsCount();
      recordCounts.merge(key(operation), count, Integer::sum);
    }
    for (var rrset : rrsets) {
      if (!rrset.isPartial()
          || rrset.ownRecords().records().size() >= recordCounts.getOrDefault(rrset.key(), 0)) {
        recordCounts.remove(rrset.key());
      }
    }
    return recordCounts.keySet();
  }

  private UpdatedRRsets.Key key(Operation operation) {
    return new OperationTarget(zone.origin()).of(operation).orElseThrow();
  }
}
