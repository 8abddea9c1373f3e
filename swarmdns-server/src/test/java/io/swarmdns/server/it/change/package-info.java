@NullMarked
package io.swarmdns.server.it.change;

import org.jspecify.annotations.NullMarked;
