/// The life cycle of the daemon. [Node] wires all other parts.
@NullMarked
package io.swarmdns.server.daemon;

import org.jspecify.annotations.NullMarked;
