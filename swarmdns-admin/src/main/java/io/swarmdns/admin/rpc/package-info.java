/// What all admin calls share: authorization, argument checks, concurrency limits, and forwarding
/// to a node that holds the zone.
@NullMarked
package io.swarmdns.admin.rpc;

import org.jspecify.annotations.NullMarked;
