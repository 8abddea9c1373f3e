/// Benchmarks of DNSSEC signing. Start reading with [SignBench].
@NullMarked
package io.swarmdns.bench.sign;

import org.jspecify.annotations.NullMarked;
