/// The Prometheus metrics of a node. Start reading at [Metrics].
@NullMarked
package io.swarmdns.server.metrics;

import org.jspecify.annotations.NullMarked;
