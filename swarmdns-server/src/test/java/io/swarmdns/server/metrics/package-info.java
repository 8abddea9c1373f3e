@NullMarked
package io.swarmdns.server.metrics;

import org.jspecify.annotations.NullMarked;
