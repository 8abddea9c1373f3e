/// Starts, reloads and stops the daemon. Start reading at the constructors of [Node] and
/// [ClusterServices], which create and connect all other components.
@NullMarked
package io.swarmdns.server.daemon;

import org.jspecify.annotations.NullMarked;
