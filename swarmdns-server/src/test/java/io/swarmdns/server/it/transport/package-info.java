@NullMarked
package io.swarmdns.server.it.transport;

import org.jspecify.annotations.NullMarked;
