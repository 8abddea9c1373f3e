/// Query statistics, the usage of records, and live queries. Start with [StatsCommand].
@NullMarked
package io.swarmdns.ctl.stats;

import org.jspecify.annotations.NullMarked;
