/// Runs health checks against the targets of pools. Start reading at [NettyCheckRunner].
@NullMarked
package io.swarmdns.transport.probe;

import org.jspecify.annotations.NullMarked;
