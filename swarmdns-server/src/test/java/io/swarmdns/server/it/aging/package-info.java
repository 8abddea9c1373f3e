@NullMarked
package io.swarmdns.server.it.aging;

import org.jspecify.annotations.NullMarked;
