/// The HTTP servers, resolvers and clients of `scripts/soak steering`.
@NullMarked
package io.swarmdns.bench.failover;

import org.jspecify.annotations.NullMarked;
