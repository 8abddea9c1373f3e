/// Keeps nodes below the memory limits of their control groups. Start reading with [MemoryMonitor].
@NullMarked
package io.swarmdns.authority.memory;

import org.jspecify.annotations.NullMarked;
