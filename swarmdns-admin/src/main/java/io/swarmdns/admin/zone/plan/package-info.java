/// Judges the imports of `swarmctl apply` as one change. Start with [PlanCheck].
@NullMarked
package io.swarmdns.admin.zone.plan;

import org.jspecify.annotations.NullMarked;
