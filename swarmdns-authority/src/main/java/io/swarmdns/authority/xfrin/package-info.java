/// Secondary zones: SOA refresh queries, and incoming AXFR (RFC 5936) and IXFR (RFC 1995).
@NullMarked
package io.swarmdns.authority.xfrin;

import org.jspecify.annotations.NullMarked;
