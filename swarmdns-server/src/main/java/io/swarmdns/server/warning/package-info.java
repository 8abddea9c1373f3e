/// Warnings about this node, for its log and, through gossip, for `swarmctl status` at any node.
@NullMarked
package io.swarmdns.server.warning;

import org.jspecify.annotations.NullMarked;
