/// A node as a member of a cluster: its life cycle, and the assembly of its components. Start
/// reading with [ClusterNode].
@NullMarked
package io.swarmdns.cluster.node;

import org.jspecify.annotations.NullMarked;
