/// Lists the problems of stored zones and their delegations. Start with [ZoneCheckHandler].
@NullMarked
package io.swarmdns.admin.check;

import org.jspecify.annotations.NullMarked;
