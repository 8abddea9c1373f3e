/// Connects the health checks of pools to the cluster's settings, zones and peer port, and reports
/// their state. Start reading at [PoolHealth].
@NullMarked
package io.swarmdns.cluster.health;

import org.jspecify.annotations.NullMarked;
