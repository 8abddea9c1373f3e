package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Acl.Decision;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import java.util.List;
import java.util.function.Function;

/// Checks an UPDATE against the ACL. Every operation in the message must be covered by a grant.
///
/// @param typesAt returns the record types that exist at a name
record UpdateAclCheck(Settings settings, Function<DomainName, List<Integer>> typesAt) {
  /// @throws UpdateRefused for the first operation that no grant covers
  void check(UpdateMessage update, Requester requester) throws UpdateRefused {
    var acl = new Acl(settings);
    var zone = update.zone();
    for (var step : update.operations()) {
      check(decide(acl, zone, requester, step));
    }
    if (update.operations().isEmpty()) {
      check(acl.decidePrerequisites(zone, requester));
    }
  }

  private Decision decide(Acl acl, ZoneId zone, Requester requester, EditOperation step) {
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
