/// The leader's job that runs the steps of timed changes. Start with [TimedChangeJob].
@NullMarked
package io.swarmdns.authority.timed.jobs;

import org.jspecify.annotations.NullMarked;
