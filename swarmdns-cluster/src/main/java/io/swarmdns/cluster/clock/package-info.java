/// Decides whether this node's clock can be trusted, from its steps and from the clocks of the
/// other nodes. Start reading at [ClockMonitor].
@NullMarked
package io.swarmdns.cluster.clock;

import org.jspecify.annotations.NullMarked;
