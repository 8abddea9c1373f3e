/// A node's state as values, for metrics and `/ready`.
@NullMarked
package io.swarmdns.cluster.status;

import org.jspecify.annotations.NullMarked;
