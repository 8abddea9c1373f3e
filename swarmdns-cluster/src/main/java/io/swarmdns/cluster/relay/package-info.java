/// Connects the DNS transports to the relaying of queries between nodes.
@NullMarked
package io.swarmdns.cluster.relay;

import org.jspecify.annotations.NullMarked;
