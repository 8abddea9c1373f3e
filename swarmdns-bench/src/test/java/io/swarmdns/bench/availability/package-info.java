@NullMarked
package io.swarmdns.bench.availability;

import org.jspecify.annotations.NullMarked;
