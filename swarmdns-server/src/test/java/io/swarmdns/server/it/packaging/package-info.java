@NullMarked
package io.swarmdns.server.it.packaging;

import org.jspecify.annotations.NullMarked;
