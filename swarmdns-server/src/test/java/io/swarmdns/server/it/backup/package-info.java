@NullMarked
package io.swarmdns.server.it.backup;

import org.jspecify.annotations.NullMarked;
