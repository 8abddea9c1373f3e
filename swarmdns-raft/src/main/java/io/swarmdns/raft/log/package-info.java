/// Defines the replicated log, which gives all nodes the same entries in the same order. The API is
/// independent of the consensus implementation and uses no threads or clocks. Every implementation
/// must pass the tests in `ReplicatedLogContract`.
///
/// Start reading at [ReplicatedLog], then [LogStateMachine].
@NullMarked
package io.swarmdns.raft.log;

import org.jspecify.annotations.NullMarked;
