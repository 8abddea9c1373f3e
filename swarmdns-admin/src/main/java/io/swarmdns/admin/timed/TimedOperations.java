package io.swarmdns.admin.timed;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.timed.TimedChangeRefused;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiPredicate;

/// The operations of a new timed change.
record TimedOperations(ZoneId zone, List<Operation> all, boolean lowersTtl) {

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
    return new TimedOperations(zone, all, request.getTiming().hasLowerTtlSeconds());
  }

  private static boolean changesOnlyRecords(Operation operation) {
    return switch (operation.getOperationCase()) {
      case SET, ADD, REMOVE_RECORDS, REMOVE_RRSET, REMOVE_NAME ->
          operation.getMoveNotesTo().isEmpty();
      case PATCH, PTR_SOURCES, RESET, OPERATION_NOT_SET -> false;
    };
  }

  /// Selects the RRsets that the change needs for itself. A TTL belongs to a whole RRset. The
  /// operations must have passed the preview.
  BiPredicate<DomainName, Integer> replacedRRsets() {
    var replaced = new HashSet<UpdatedRRsets.Key>();
    for (var operation : all) {
      if (operation.hasSet()) {
        replaced.add(key(operation.getSet().getOwner(), operation.getSet().getType()));
      } else if (operation.hasRemoveRrset()) {
        var rrset = operation.getRemoveRrset();
        replaced.add(key(rrset.getOwner(), rrset.getType()));
      } else if (operation.hasRemoveName()) {
        replaced.add(
            new UpdatedRRsets.Key(
                Arguments.owner(operation.getRemoveName(), zone.origin()), RrType.ANY));
      }
    }
    return (owner, type) ->
        lowersTtl
            || replaced.contains(new UpdatedRRsets.Key(owner, type))
            || replaced.contains(new UpdatedRRsets.Key(owner, RrType.ANY));
  }

  private UpdatedRRsets.Key key(String owner, String type) {
    return new UpdatedRRsets.Key(Arguments.owner(owner, zone.origin()), Arguments.type(type));
  }
}
