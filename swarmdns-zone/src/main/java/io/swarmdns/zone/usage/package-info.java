/// The data that the query path writes for statistics. Start with [TrafficSink].
@NullMarked
package io.swarmdns.zone.usage;

import org.jspecify.annotations.NullMarked;
