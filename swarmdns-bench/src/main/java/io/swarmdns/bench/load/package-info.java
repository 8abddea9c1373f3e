/// The zones, the query mixes and the load generator. Start reading with [LoadGenerator].
@NullMarked
package io.swarmdns.bench.load;

import org.jspecify.annotations.NullMarked;
