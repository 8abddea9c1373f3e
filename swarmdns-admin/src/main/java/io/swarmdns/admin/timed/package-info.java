/// The admin calls that create, list, confirm and cancel timed changes. Start with
/// [TimedChangeHandler].
@NullMarked
package io.swarmdns.admin.timed;

import org.jspecify.annotations.NullMarked;
