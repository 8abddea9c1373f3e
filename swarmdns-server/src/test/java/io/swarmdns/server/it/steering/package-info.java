@NullMarked
package io.swarmdns.server.it.steering;

import org.jspecify.annotations.NullMarked;
