/// Lets tests wait for conditions without fixed sleeps ([Poll]), and control a node's time
/// ([AlwaysTrustedClock]).
@NullMarked
package io.swarmdns.testkit.time;

import org.jspecify.annotations.NullMarked;
