package io.swarmdns.authority.edit;

import com.google.protobuf.MessageLite;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import java.util.Objects;
import java.util.Optional;

/// The checks of an edit's result that its commit and its preview share.
///
/// @param bodyBytesMax the size limit for one changeset, settings change or upload part
record ProposalChecks(GroupState state, int bodyBytesMax) {
  Optional<Refused> rejection(EditRequest request, Proposal proposal) {
    return new PrivacyRules(state)
        .rejection(request, proposal)
        .or(() -> managedRejection(request, proposal))
        .or(new AliasChecks(state, request, proposal)::rejection);
  }

  /// Rejects a change of a managed delegation, which the cluster would revert. A delegation that
  /// was only a default ends instead.
  private Optional<Refused> managedRejection(EditRequest request, Proposal proposal) {
    var source = request.source().recorded();
    if (source != Source.CLIENT && source != Source.ZONE_FILE) {
      return Optional.empty();
    }
    var delegations = new DelegationSettings(state.clusterSettings());
    for (var result : proposal.results()) {
      if (!(result instanceof ZoneResult.Edited edited)) {
        continue;
      }
      var managed = new ManagedRRsets(state.clusterSettings(), result.zone());
      for (var change : edited.changes()) {
        var child =
            managed
                .childOf(change.owner(), change.type())
                .filter(
                    zone -> delegations.of(zone).filter(ManagedDelegation::getByDefault).isEmpty());
        if (child.isPresent()
            && !Objects.equals(change.before(), change.after())
            && !proposal.derivedZones().contains(result.zone())) {
          var error =
              EditError.ofRRset(
                      change.owner(),
                      change.type(),
                      " is managed by the cluster, and follows the child zone " + child.get())
                  .withAdvice(ManagedRRsets.advice(child.get()));
          return Optional.of(ZoneMessages.refused(Refused.Kind.INVALID, result.zone(), error));
        }
      }
    }
    return Optional.empty();
  }

  /// Ignores the overlays that only follow their base zones, because they can be updated in later
  /// log entries.
  Optional<Refused> sizeRejectionWithoutOverlays(FinishedChangeset changeset) {
    if (fits(changeset)) {
      return Optional.empty();
    }
    var requested = changeset.getZonesList().stream().filter(zone -> !zone.getDerived()).toList();
    return sizeRejection(changeset.toBuilder().clearZones().addAllZones(requested).build());
  }

  /// Whether the message fits into a partly filled log entry.
  boolean fits(MessageLite body) {
    return body.getSerializedSize() <= bodyBytesMax;
  }

  Optional<Refused> sizeRejection(MessageLite body) {
    if (fits(body)) {
      return Optional.empty();
    }
    var problem =
        "the change has "
            + body.getSerializedSize()
            + " bytes including the data that it replaces, but the limit is "
            + bodyBytesMax
            + ": split the change, or import the zone";
    return Optional.of(ZoneMessages.refused(Refused.Kind.TOO_LARGE, "", problem, ""));
  }
}
