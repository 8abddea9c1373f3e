@NullMarked
package io.swarmdns.server.it.migration;

import org.jspecify.annotations.NullMarked;
