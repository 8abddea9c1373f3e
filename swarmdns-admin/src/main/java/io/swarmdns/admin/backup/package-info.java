/// Admin calls about backups: their state, drills, and reading single zones from them.
@NullMarked
package io.swarmdns.admin.backup;

import org.jspecify.annotations.NullMarked;
