/// The placement groups that a node holds, and the monitors that compare them with other nodes.
/// Start reading with [LocalGroups].
@NullMarked
package io.swarmdns.cluster.replica;

import org.jspecify.annotations.NullMarked;
