/// Scheduling of the leader's work on zones.
@NullMarked
package io.swarmdns.authority.jobs;

import org.jspecify.annotations.NullMarked;
