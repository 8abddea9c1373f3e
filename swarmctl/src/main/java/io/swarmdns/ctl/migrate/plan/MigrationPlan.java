package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyServer.Software;
import io.swarmdns.proto.Declarations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of planning an import: the changes to the cluster, the skipped settings, and the
/// changes that the operator must make on the old server.
///
/// @param legacySnippet the configuration that makes the old server allow transfers to the nodes
/// @param inaccessibleZones the zones that need `legacySnippet`
/// @param newZones the secondary zones that the steps create
/// @param pendingZones the zones that were added earlier and still await their first transfer, each
///   with the reason
/// @param unboundConfig the configuration of a resolver that replaces the old server's recursion;
///   empty if none is needed
record MigrationPlan(
    Software program,
    ZoneSummary zones,
    List<MigrationStep> steps,
    ImportNotes remarks,
    LegacyConfigSnippet legacySnippet,
    List<String> inaccessibleZones,
    List<String> newZones,
    Map<String, String> pendingZones,
    String unboundConfig) {
  Declarations settings() {
    var all = Declarations.newBuilder();
    steps.forEach(step -> all.mergeFrom(step.settings()));
    return all.build();
  }

  /// The zones that the settings omit, each with the reason.
  Map<String, String> problems() {
    var all = new LinkedHashMap<String, String>();
    steps.forEach(step -> all.putAll(step.problems()));
    return all;
  }
}
