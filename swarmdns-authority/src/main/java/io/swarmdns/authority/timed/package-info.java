/// Scheduled and temporary changes, which are stored as notes on the affected RRsets. Start with
/// [TimedChange].
@NullMarked
package io.swarmdns.authority.timed;

import org.jspecify.annotations.NullMarked;
