/// Admin calls about zones: edits, imports, exports, history, search and moves.
@NullMarked
package io.swarmdns.admin.zone;

import org.jspecify.annotations.NullMarked;
