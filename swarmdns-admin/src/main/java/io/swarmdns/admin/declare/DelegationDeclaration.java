package io.swarmdns.admin.declare;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.function.Predicate;

/// Adds the start or the end of a managed delegation to a draft. An omitted declaration changes
/// nothing.
record DelegationDeclaration(ZoneDeclarations all, ZoneId id, DeclaredZone wanted) {
  void add() {
    var draft = all.draft;
    var stored = draft.before.get(Kind.DELEGATION, id).filter(DelegationSettings::isActive);
    if (wanted.hasDelegate() && !wanted.getDelegate()) {
      stored.ifPresent(draft::remove);
      return;
    }
    var storedParent = stored.map(it -> ZoneId.parse(it.getDelegation().getParent()));
    // A delegation whose parent has changed is a problem, but must not make its export invalid.
    var parent = wanted.getDelegate() ? storedParent.or(this::plannedParent) : storedParent;
    if (wanted.getDelegate() && parent.isEmpty()) {
      throw invalid("delegate requires a parent zone in this cluster");
    }
    if (parent.isPresent()
        && new DelegationSettings(draft.now()).reveals(parent.get(), id, all::willBePrivate)) {
      throw invalid(
          "its delegation in %s would reveal it to clients that can query only that zone; declare delegate: false"
              .formatted(parent.get()));
    }
    if (!parent.equals(storedParent)) {
      start(parent.orElseThrow());
    }
  }

  /// Only a private zone can have a private parent.
  private Optional<ZoneId> plannedParent() {
    Predicate<ZoneId> isEligible =
        zone -> all.willExist(zone) && (all.willBePrivate(id) || !all.willBePrivate(zone));
    return id.origin()
        .parent()
        .flatMap(
            above -> ViewSettings.views(all.draft.now()).closest(id.view(), above, isEligible));
  }

  private void start(ZoneId parent) {
    var draft = all.draft;
    if (all.info(parent).getPrimariesCount() > 0
        || draft.wanted(parent.toString()).hasPrimaries()) {
      throw invalid("delegate cannot change the secondary zone " + parent);
    }
    var request = DelegationChange.newBuilder().setOrigin(id.toString()).setDelegate(true).build();
    // The delegation precedes the signing of the parent, but must follow a publication.
    boolean isPublished = all.info(id).getPrivate() && !all.willBePrivate(id);
    draft.calls.add(
        new Draft.Call(
            isPublished ? Draft.Phase.CLEAN_UP : Draft.Phase.DELEGATE,
            id.toString(),
            admin -> {
              all.calls.whenPresent(admin, parent);
              return all.calls
                  .whenPresent(admin, id)
                  .changeDelegation(request)
                  .getDiagnosticsList();
            }));
    var zone = DeclaredZone.newBuilder().setName(id.toString());
    draft
        .reply
        .addChangesBuilder()
        .setSubject("zone " + id)
        .setBefore(Declarations.newBuilder().addZones(zone.build()))
        .setAfter(Declarations.newBuilder().addZones(zone.setDelegate(true)))
        .setNote("the NS, glue and DS records in " + parent + " then follow the zone");
  }

  private StatusRuntimeException invalid(String reason) {
    return Arguments.invalid("zone " + id + ": " + reason);
  }
}
