/// Collects, stores and exchanges the query statistics of one node. Start with [NodeStatistics].
@NullMarked
package io.swarmdns.cluster.stats;

import org.jspecify.annotations.NullMarked;
