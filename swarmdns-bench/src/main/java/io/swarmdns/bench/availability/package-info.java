/// Tests both sides of the election timeouts: [ElectionsSoak] checks that a poor network causes no
/// election.
@org.jspecify.annotations.NullMarked
package io.swarmdns.bench.availability;
