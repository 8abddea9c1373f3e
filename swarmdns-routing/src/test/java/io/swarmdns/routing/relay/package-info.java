@NullMarked
package io.swarmdns.routing.relay;

import org.jspecify.annotations.NullMarked;
