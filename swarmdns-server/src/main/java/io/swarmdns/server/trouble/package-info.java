/// What is wrong at this node, since when, and what to do: for its log, and by gossip for `swarmctl
/// status` at any node.
@NullMarked
package io.swarmdns.server.trouble;

import org.jspecify.annotations.NullMarked;
