@NullMarked
package io.swarmdns.server.it.recovery;

import org.jspecify.annotations.NullMarked;
