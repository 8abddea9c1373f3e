package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.LegacyServer.Software;
import io.swarmdns.ctl.config.ImportNotes;
import java.util.List;
import java.util.Map;

/// What would be done, what is left out, and what people have to do at the old server.
///
/// @param atOldServer lines that let nodes have its zones
/// @param closed zones that need these lines
/// @param arriving zones that the steps let come from elsewhere
/// @param late zones that were to come before and have not, with the reason
record ImportPlan(
    Software program,
    List<Step> steps,
    ImportNotes remarks,
    OldServerLines atOldServer,
    List<String> closed,
    List<String> arriving,
    Map<String, String> late) {}
