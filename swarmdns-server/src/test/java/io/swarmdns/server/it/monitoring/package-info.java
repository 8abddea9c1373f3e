@NullMarked
package io.swarmdns.server.it.monitoring;

import org.jspecify.annotations.NullMarked;
