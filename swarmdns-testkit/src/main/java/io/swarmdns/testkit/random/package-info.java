/// Reproducible randomness for code that requires a [java.security.SecureRandom].
@NullMarked
package io.swarmdns.testkit.random;

import org.jspecify.annotations.NullMarked;
