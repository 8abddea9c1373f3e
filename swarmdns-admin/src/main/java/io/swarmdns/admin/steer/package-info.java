/// The admin calls for pools, steering policies and explanations. Start with [SteeringHandler].
@NullMarked
package io.swarmdns.admin.steer;

import org.jspecify.annotations.NullMarked;
