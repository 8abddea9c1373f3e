/// The forced recovery of a cluster, and the fencing of its former voters and of cloned nodes.
/// Start reading with [ClusterRecovery].
@NullMarked
package io.swarmdns.cluster.recovery;

import org.jspecify.annotations.NullMarked;
