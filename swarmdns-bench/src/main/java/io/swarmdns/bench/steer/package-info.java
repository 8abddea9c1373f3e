/// The benchmark and the soak test of traffic steering. Start reading with [SteerBench].
@NullMarked
package io.swarmdns.bench.steer;

import org.jspecify.annotations.NullMarked;
