/// Benchmarks and soak tests of nodes that join, idle, fail or are upgraded. Start reading with
/// [StartBench].
@NullMarked
package io.swarmdns.bench.membership;

import org.jspecify.annotations.NullMarked;
