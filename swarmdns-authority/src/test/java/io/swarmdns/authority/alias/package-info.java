@NullMarked
package io.swarmdns.authority.alias;

import org.jspecify.annotations.NullMarked;
