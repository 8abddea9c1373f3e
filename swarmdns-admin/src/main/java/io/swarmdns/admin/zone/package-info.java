/// Handlers of the admin calls that list, read, search, compare and move zones, and the registry of
/// the handlers of each placement group. Start reading at [GroupHandlers].
@NullMarked
package io.swarmdns.admin.zone;

import org.jspecify.annotations.NullMarked;
