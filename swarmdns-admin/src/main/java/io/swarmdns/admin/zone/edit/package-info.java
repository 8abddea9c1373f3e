/// Edits of a zone, with their previews and warnings. Start reading at [EditHandler] and
/// [PlanHandler].
@NullMarked
package io.swarmdns.admin.zone.edit;

import org.jspecify.annotations.NullMarked;
