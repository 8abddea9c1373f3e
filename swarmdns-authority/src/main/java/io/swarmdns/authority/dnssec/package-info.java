/// Zones that the cluster signs: keys, rollovers, and the renewal of signatures.
@NullMarked
package io.swarmdns.authority.dnssec;

import org.jspecify.annotations.NullMarked;
