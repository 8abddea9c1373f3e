/// `swarmctl zone`: commands for whole zones. Start reading at [ZoneCommand].
@NullMarked
package io.swarmdns.ctl.zone;

import org.jspecify.annotations.NullMarked;
