/// Backups of the cluster's state: created by the leaders, stored on several nodes, and restored
/// into a new cluster.
@NullMarked
package io.swarmdns.cluster.backup;

import org.jspecify.annotations.NullMarked;
