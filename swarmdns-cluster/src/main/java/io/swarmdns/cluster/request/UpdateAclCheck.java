package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Acl.Decision;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Precondition;
import java.util.List;
import java.util.function.Function;

/// Checks an UPDATE against the ACL. Every operation in the message must be covered by a grant.
///
/// @param typesAt returns the record types that exist at a name
record UpdateAclCheck(Acl acl, Function<DomainName, List<Integer>> typesAt) {
  /// @throws UpdateRefused for the first operation that no grant covers
  void check(UpdateMessage update, Requester requester) throws UpdateRefused {

    var zone = update.zone();
    for (var step : update.operations()) {
      check(decide(zone, requester, step));
    }
    if (update.operations().isEmpty()) {
      check(acl.decidePrerequisites(zone, requester));
    }
    if (!acl.decide(Verb.QUERY, zone, requester).allowed()) {
      for (var prerequisite : update.prerequisites()) {
        var decision = decide(zone, requester, prerequisite);
        if (!decision.allowed()) {
          throw new UpdateRefused(
              Rcode.REFUSED,
              "a prerequisite in a private zone requires a query grant or an update grant: "
                  + decision.reason());
        }
      }
    }
  }

  /// Prerequisites reveal content, so a requester that may not query the zone can test only the
  /// records that it may change.
  private Decision decide(ZoneId zone, Requester requester, Precondition prerequisite) {
    return switch (prerequisite) {
      case Precondition.RRsetExists it -> acl.decideUpdate(zone, requester, it.owner(), it.type());
      case Precondition.RRsetAbsent it -> acl.decideUpdate(zone, requester, it.owner(), it.type());
      case Precondition.RRsetEquals it -> acl.decideUpdate(zone, requester, it.owner(), it.type());
      case Precondition.NameExists it -> acl.decideDeletion(zone, requester, it.owner(), List.of());
      case Precondition.NameAbsent it -> acl.decideDeletion(zone, requester, it.owner(), List.of());
      case Precondition.SerialIs _, Precondition.ZoneExists _, Precondition.ZoneAbsent _ ->
          throw new IllegalArgumentException("not part of an UPDATE");
    };
  }

  private Decision decide(ZoneId zone, Requester requester, EditOperation step) {
    var owner = step.owner();
    return switch (step) {
      case EditOperation.SetRRset set -> acl.decideUpdate(zone, requester, owner, set.type());
      case EditOperation.AddRecords add -> acl.decideUpdate(zone, requester, owner, add.type());
      case EditOperation.RemoveRecords remove ->
          acl.decideUpdate(zone, requester, owner, remove.type());
      case EditOperation.DeleteRRset delete ->
          acl.decideUpdate(zone, requester, owner, delete.type());
      case EditOperation.DeleteName _ ->
          acl.decideDeletion(zone, requester, owner, typesAt.apply(owner));
      case EditOperation.Derive _ -> throw new IllegalArgumentException("not part of an UPDATE");
    };
  }

  private static void check(Decision decision) throws UpdateRefused {
    if (!decision.allowed()) {
      throw new UpdateRefused(Rcode.REFUSED, decision.reason());
    }
  }
}
