/// Distributes health checks over the nodes, and derives each target's state from their results,
/// without a leader. Start reading at [HealthTracker].
@NullMarked
package io.swarmdns.authority.health;

import org.jspecify.annotations.NullMarked;
