/// Checks that parsers need time and memory in proportion to their input; see [LinearCost].
///
/// This package uses only the JDK. The test kit depends on `swarmdns-zone`, so that module compiles
/// the package with its own tests.
@NullMarked
package io.swarmdns.testkit.cost;

import org.jspecify.annotations.NullMarked;
