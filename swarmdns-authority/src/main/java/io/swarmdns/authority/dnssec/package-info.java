/// The DNSSEC keys of the cluster: their generation, their rollovers and the checks of each step.
/// Start reading with [KeyRollover], the state machine for keys.
@NullMarked
package io.swarmdns.authority.dnssec;

import org.jspecify.annotations.NullMarked;
