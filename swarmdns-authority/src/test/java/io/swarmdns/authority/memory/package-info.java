@NullMarked
package io.swarmdns.authority.memory;

import org.jspecify.annotations.NullMarked;
