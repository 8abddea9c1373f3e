/// Traffic steering: `swarmctl pool`, `steering` and `explain`, and the YAML form of pools and
/// policies. Start with [io.swarmdns.ctl.steer.PoolCommand].
@NullMarked
package io.swarmdns.ctl.steer;

import org.jspecify.annotations.NullMarked;
