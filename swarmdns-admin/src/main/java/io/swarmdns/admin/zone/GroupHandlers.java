package io.swarmdns.admin.zone;

import io.grpc.BindableService;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.zone.edit.EditHandler;
import io.swarmdns.admin.zone.edit.ImportPlanHandler;
import io.swarmdns.admin.zone.edit.PlanHandler;
import io.swarmdns.admin.zone.export.ExportHandler;
import io.swarmdns.admin.zone.history.HistoryHandler;
import io.swarmdns.admin.zone.history.UndeleteHandler;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneNameRegistry;

/// The handlers of the admin calls for the zones of one placement group, on a node that holds the
/// group.
public record GroupHandlers(
    GroupContext group,
    ZoneIndex index,
    ZoneInfoHandler zones,
    HistoryHandler history,
    ExportHandler export,
    EditHandler edits,
    PlanHandler plans,
    ImportPlanHandler importPlans,
    UndeleteHandler undelete,
    ZoneImport imports) {
  /// @param calls runs the edits that require blocking steps
  static GroupHandlers of(
      GroupContext group,
      AdminContext context,
      CallExecutor calls,
      NameLookups lookups,
      BindableService service) {
    var index = ZoneIndex.of(group.store());
    var names = new ZoneNameRegistry(group, context.rootGroup(), context.settings());
    var edits = new EditHandler(context, group, names, calls, lookups, service);
    var imports = new ZoneImport(group, context.settings(group), names);
    return new GroupHandlers(
        group,
        index,
        new ZoneInfoHandler(context, group, index),
        new HistoryHandler(group.store(), group.state(), context.locator(), context, lookups),
        new ExportHandler(group.store(), group.state(), context.locator()),
        edits,
        new PlanHandler(edits),
        new ImportPlanHandler(edits),
        new UndeleteHandler(group, imports, edits, context.timer()),
        imports);
  }
}
