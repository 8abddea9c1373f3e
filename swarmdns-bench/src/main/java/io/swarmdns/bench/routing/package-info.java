/// Simulates how relayed queries are distributed over servers, comparing the SwarmDNS router with
/// other load balancers on the same queries. In this package, a forwarder is a node that relays
/// queries, and a server is a node that answers them. docs/performance.md describes the model.
/// Start reading at [Simulation].
@NullMarked
package io.swarmdns.bench.routing;

import org.jspecify.annotations.NullMarked;
