/// `swarmctl change`: scheduled and temporary changes. Start with [ChangeCommand].
@NullMarked
package io.swarmdns.ctl.change;

import org.jspecify.annotations.NullMarked;
