package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneNames;
import io.swarmdns.authority.submit.ZonePlaces;

/// What answers calls about the zones of one placement group, at a node that holds it.
public record GroupDesk(
    GroupParts group,
    ZoneIndex index,
    ZoneCalls zones,
    HistoryCalls history,
    ExportCall export,
    EditCalls edits,
    EditPlan plan,
    Undeletion undeletion,
    ZoneImport imports,
    ImportPlan plans) {
  /// @param calls run edits that block
  static GroupDesk of(GroupParts group, AdminContext parts, ZonePlaces places, CallExecutor calls) {
    var index = ZoneIndex.of(group.store());
    var names = new ZoneNames(group, parts.rootGroup(), parts.settings());
    var edits =
        new EditCalls(
            group,
            names,
            places,
            new MetadataCalls(parts.settings(), places),
            calls,
            parts.timer());
    var imports = new ZoneImport(group, parts.settings(group), names);
    return new GroupDesk(
        group,
        index,
        new ZoneCalls(group, index, places, parts),
        new HistoryCalls(group.store(), group.state(), places),
        new ExportCall(group.store(), group.state(), places),
        edits,
        new EditPlan(group),
        new Undeletion(group, imports, edits, parts.timer()),
        imports,
        new ImportPlan(group.store(), group.state()));
  }
}
