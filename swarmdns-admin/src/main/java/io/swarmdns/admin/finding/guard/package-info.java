/// The checks whose findings refuse a change of a zone, and the effects in previews. Start with
/// [HarmChecks] and [EffectPreview].
@NullMarked
package io.swarmdns.admin.finding.guard;

import org.jspecify.annotations.NullMarked;
