@NullMarked
package io.swarmdns.server.it.upgrade;

import org.jspecify.annotations.NullMarked;
