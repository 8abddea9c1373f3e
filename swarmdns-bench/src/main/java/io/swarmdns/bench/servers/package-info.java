/// Runs SwarmDNS and other servers as processes, for comparisons. Start reading with [BenchServer].
@NullMarked
package io.swarmdns.bench.servers;

import org.jspecify.annotations.NullMarked;
