/// The leader's job that keeps the plans and default RRsets of steered names current. Start with
/// [SteeringJob].
@NullMarked
package io.swarmdns.authority.steer;

import org.jspecify.annotations.NullMarked;
