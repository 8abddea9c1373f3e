@NullMarked
package io.swarmdns.testkit.junit;

import org.jspecify.annotations.NullMarked;
