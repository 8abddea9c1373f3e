/// Edits of a zone, with their previews. Start reading at [EditHandler], [PlanHandler] and
/// [ImportPlanHandler].
@NullMarked
package io.swarmdns.admin.zone.edit;

import org.jspecify.annotations.NullMarked;
