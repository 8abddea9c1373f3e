/// Tests both sides of the election timeouts: [ElectionsSoak] checks that a poor network causes no
/// election, and [NodeLossSoak] measures how long updates take when a node is really lost.
@org.jspecify.annotations.NullMarked
package io.swarmdns.bench.availability;
