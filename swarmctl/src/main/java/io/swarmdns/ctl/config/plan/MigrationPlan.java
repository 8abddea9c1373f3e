package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyServer.Software;
import java.util.List;
import java.util.Map;

/// What would be done, what is left out, and what people have to do at the old server.
///
/// @param legacySnippet lines that let nodes have its zones
/// @param inaccessibleZones zones that need these lines
/// @param newZones zones that the steps let come from elsewhere
/// @param pendingZones zones that were to come before and have not, with the reason
record MigrationPlan(
    Software program,
    List<MigrationStep> steps,
    ImportNotes remarks,
    LegacyConfigSnippet legacySnippet,
    List<String> inaccessibleZones,
    List<String> newZones,
    Map<String, String> pendingZones) {}
