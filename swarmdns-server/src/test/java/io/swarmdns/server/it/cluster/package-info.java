@NullMarked
package io.swarmdns.server.it.cluster;

import org.jspecify.annotations.NullMarked;
