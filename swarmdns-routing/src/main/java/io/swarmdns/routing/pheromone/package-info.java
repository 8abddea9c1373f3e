/// Selects the peer to which a query is relayed. Each peer has a pheromone weight, the inverse of
/// its expected delay, which is updated by every answer and decays over time.
///
/// Start reading at [PheromoneRouter].
@NullMarked
package io.swarmdns.routing.pheromone;

import org.jspecify.annotations.NullMarked;
