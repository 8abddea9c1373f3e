/// Writes small geolocation databases for tests and benchmarks. Start with [MmdbWriter].
@NullMarked
package io.swarmdns.testkit.geo;

import org.jspecify.annotations.NullMarked;
