/// Submits changes from this node to the leader: zone imports, moves and settings.
@NullMarked
package io.swarmdns.authority.submit;

import org.jspecify.annotations.NullMarked;
