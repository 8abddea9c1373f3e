@NullMarked
package io.swarmdns.peer.identity;

import org.jspecify.annotations.NullMarked;
