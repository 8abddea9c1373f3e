/// The DNS transports, from sockets to the engine's batches and back.
///
/// [Frontends] opens the sockets and owns the event loops. Each event loop has one engine, one set
/// of counters and its own sockets; loops share nothing on the path of a query.
@NullMarked
package io.swarmdns.transport;

import org.jspecify.annotations.NullMarked;
