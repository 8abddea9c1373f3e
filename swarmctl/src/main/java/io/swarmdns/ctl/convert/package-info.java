/// Prepares files for `zone import` and `apply`: applies [io.swarmdns.convert] to local files.
/// Start reading at [ZoneFileConverter].
@NullMarked
package io.swarmdns.ctl.convert;

import org.jspecify.annotations.NullMarked;
