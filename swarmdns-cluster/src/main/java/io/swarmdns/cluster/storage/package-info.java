/// A node's options and data directory, and the opening and replacement of its logs. Start reading
/// with [ClusterFiles].
@NullMarked
package io.swarmdns.cluster.storage;

import org.jspecify.annotations.NullMarked;
