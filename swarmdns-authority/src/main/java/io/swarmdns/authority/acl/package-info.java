/// Access control for AXFR, IXFR, NOTIFY and UPDATE.
@NullMarked
package io.swarmdns.authority.acl;

import org.jspecify.annotations.NullMarked;
