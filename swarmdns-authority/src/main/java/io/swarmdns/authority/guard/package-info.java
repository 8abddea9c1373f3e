/// The effect of a change on answers, and the rules of the change guards. Start with [GuardCheck].
@NullMarked
package io.swarmdns.authority.guard;

import org.jspecify.annotations.NullMarked;
