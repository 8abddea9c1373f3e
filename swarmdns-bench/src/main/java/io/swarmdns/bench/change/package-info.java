/// Benchmarks of zone changes. Start reading with [CommitBench].
@NullMarked
package io.swarmdns.bench.change;

import org.jspecify.annotations.NullMarked;
