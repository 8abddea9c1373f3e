/// The vocabulary of traffic steering: pools of targets, their health checks, and the rules that
/// select a pool for a client. Start reading at [SteeringPlan].
@NullMarked
package io.swarmdns.zone.steer;

import org.jspecify.annotations.NullMarked;
