@NullMarked
package io.swarmdns.server.it.update;

import org.jspecify.annotations.NullMarked;
