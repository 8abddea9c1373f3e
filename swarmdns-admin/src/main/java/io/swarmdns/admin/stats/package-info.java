/// Merges the query statistics of all nodes. Start with [StatisticsHandler].
@NullMarked
package io.swarmdns.admin.stats;

import org.jspecify.annotations.NullMarked;
