package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Acl.Decision;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditOperation;
import java.util.List;
import java.util.function.Function;

/// Whether somebody may make an update: each of its steps must be granted.
///
/// @param typesAt the types of the records that a name has
record UpdateRights(Settings settings, Function<DomainName, List<Integer>> typesAt) {
  /// @throws UpdateRefused with the first that is not
  void check(UpdateMessage update, Requester asker) throws UpdateRefused {
    var rights = new Acl(settings);
    var zone = update.zone();
    for (var step : update.operations()) {
      check(decide(rights, zone, asker, step));
    }
    if (update.operations().isEmpty()) {
      // Prerequisites alone ask what there is, at any name.
      check(rights.decideUpdate(zone, asker, zone, RrType.ANY));
    }
  }

  private Decision decide(Acl rights, DomainName zone, Requester asker, EditOperation step) {
    var owner = step.owner();
    return switch (step) {
      case EditOperation.SetRRset set -> rights.decideUpdate(zone, asker, owner, set.type());
      case EditOperation.AddRecords add -> rights.decideUpdate(zone, asker, owner, add.type());
      case EditOperation.RemoveRecords remove ->
          rights.decideUpdate(zone, asker, owner, remove.type());
      case EditOperation.DeleteRRset delete ->
          rights.decideUpdate(zone, asker, owner, delete.type());
      case EditOperation.DeleteName _ ->
          rights.decideDeletion(zone, asker, owner, typesAt.apply(owner));
    };
  }

  private static void check(Decision decision) throws UpdateRefused {
    if (!decision.allowed()) {
      throw new UpdateRefused(Rcode.REFUSED, decision.reason());
    }
  }
}
