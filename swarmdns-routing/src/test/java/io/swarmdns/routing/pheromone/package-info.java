@NullMarked
package io.swarmdns.routing.pheromone;

import org.jspecify.annotations.NullMarked;
