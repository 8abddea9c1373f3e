@NullMarked
package io.swarmdns.testkit.time;

import org.jspecify.annotations.NullMarked;
