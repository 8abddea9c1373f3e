/// Outgoing AXFR (RFC 5936) and IXFR (RFC 1995).
///
/// An IXFR is computed from the zone's history, which all nodes of its placement group share and
/// restore from snapshots: the newest 1,000 steps, or 4 MiB. Each node also keeps earlier steps for
/// itself. A client that is further behind, or whose version was replaced as a whole, gets one
/// AXFR.
@NullMarked
package io.swarmdns.authority.xfrout;

import org.jspecify.annotations.NullMarked;
