/// Benchmarks of zone transfers and catalogs. Start reading with [TransferBench].
@NullMarked
package io.swarmdns.bench.transfer;

import org.jspecify.annotations.NullMarked;
