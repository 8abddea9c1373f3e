@NullMarked
package io.swarmdns.server.it.relay;

import org.jspecify.annotations.NullMarked;
