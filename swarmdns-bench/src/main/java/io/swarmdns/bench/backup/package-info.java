/// Benchmarks and soak tests of backups and restores. Start reading with [BackupBench].
@NullMarked
package io.swarmdns.bench.backup;

import org.jspecify.annotations.NullMarked;
