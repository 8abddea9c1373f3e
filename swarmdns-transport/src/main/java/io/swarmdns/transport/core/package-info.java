/// What the transports share: event loops, system calls, options, counters and relayed queries.
@NullMarked
package io.swarmdns.transport.core;

import org.jspecify.annotations.NullMarked;
