@NullMarked
package io.swarmdns.peer.channel;

import org.jspecify.annotations.NullMarked;
