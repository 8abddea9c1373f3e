package io.swarmdns.admin.declare;

import io.swarmdns.admin.declare.Draft.Phase;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.PtrSources;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.ZoneId;

/// Adds the forward zones of a reverse zone to a draft.
record PtrDeclaration(ZoneDeclarations all, ZoneId id, DeclaredZone wanted, DeclaredZone present) {
  void add() {
    boolean isDeclared = all.draft.pruning.covers("zones") || wanted.hasPtr();
    var ptr = isDeclared ? canonical(wanted.getPtr()) : present.getPtr();
    if (isDeclared || present.getPrivate()) {
      for (var source : ptr.getZonesList()) {
        rejectIf(
            all.willBePrivate(ZoneId.parse(source)) && !all.willBePrivate(id),
            source + " is private, so its names can only appear in a private reverse zone");
      }
    }
    if (!ptr.equals(present.getPtr())) {
      validate(ptr);
      change(ptr);
    }
  }

  private static PtrSources canonical(PtrSources ptr) {
    return PtrSources.newBuilder()
        .addAllZones(
            ptr.getZonesList().stream()
                .map(zone -> Arguments.zone(zone).toString())
                .distinct()
                .sorted()
                .toList())
        .setNetwork(ptr.getNetwork().isEmpty() ? "" : GrantValidator.network(ptr.getNetwork()))
        .build();
  }

  private void validate(PtrSources ptr) {
    var info = all.info(id);
    rejectIf(
        ptr.getZonesCount() == 0 && !ptr.getNetwork().isEmpty(),
        "a network for PTR records requires forward zones");
    rejectIf(
        info.getOverlay()
            || all.file(id).getOverlay()
            || wanted.hasPrimaries()
            || info.getPrimariesCount() > 0,
        "automatic PTR records cannot be configured for an overlay or a secondary zone");
    rejectIf(
        !ReverseNames.isReverse("0." + id.origin()),
        "only a zone below in-addr.arpa or ip6.arpa can have automatic PTR records");
    for (var source : ptr.getZonesList().stream().map(ZoneId::parse).toList()) {
      rejectIf(
          !source.isInDefaultView() && !source.view().equals(id.view()),
          "the names of " + source + " can only appear in a reverse zone of the same view");
      if (!all.willExist(source)) {
        all.draft.warn(
            "%s follows the addresses of %s, which does not exist".formatted(id, source));
      }
    }
  }

  /// A private source must be removed before this zone is published, and a new source may have to
  /// be published first.
  private void change(PtrSources ptr) {
    var old = present.getPtr();
    var common = old.getZonesList().stream().filter(ptr.getZonesList()::contains).toList();
    if (present.getPrivate() && !all.willBePrivate(id) && common.size() < old.getZonesCount()) {
      set(
          Phase.CONFIGURE,
          common.isEmpty()
              ? PtrSources.getDefaultInstance()
              : old.toBuilder().clearZones().addAllZones(common).build());
    }
    set(Phase.CLEAN_UP, ptr);
    all.draft
        .reply
        .addChangesBuilder()
        .setSubject("zone " + id)
        .setBefore(declaration(old))
        .setAfter(declaration(ptr))
        .setWidensAccess(common.size() < ptr.getZonesCount());
  }

  private void set(Phase phase, PtrSources ptr) {
    all.draft.calls.add(
        new Draft.Call(phase, id.toString(), admin -> all.calls.setPtr(admin, id, ptr)));
  }

  private Declarations.Builder declaration(PtrSources ptr) {
    var zone = DeclaredZone.newBuilder().setName(id.toString());
    return Declarations.newBuilder().addZones(ptr.getZonesCount() == 0 ? zone : zone.setPtr(ptr));
  }

  private void rejectIf(boolean condition, String reason) {
    if (condition) {
      throw Arguments.invalid("zone " + id + ": " + reason);
    }
  }
}
