@NullMarked
package io.swarmdns.server.it.access;

import org.jspecify.annotations.NullMarked;
