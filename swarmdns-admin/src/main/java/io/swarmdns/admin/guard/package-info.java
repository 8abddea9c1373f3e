/// The settings and alerts of the change guards, and the effects in previews. Start with
/// [EffectPreview].
@NullMarked
package io.swarmdns.admin.guard;

import org.jspecify.annotations.NullMarked;
