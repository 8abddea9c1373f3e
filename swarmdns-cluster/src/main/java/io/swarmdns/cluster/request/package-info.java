/// Handles AXFR, IXFR, NOTIFY, UPDATE and TSIG-signed queries, on threads other than the event
/// loops.
@NullMarked
package io.swarmdns.cluster.request;

import org.jspecify.annotations.NullMarked;
