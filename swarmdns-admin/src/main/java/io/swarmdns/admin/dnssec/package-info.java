/// Admin calls about DNSSEC: signing, key rollovers, policies and multi-signer zones.
@NullMarked
package io.swarmdns.admin.dnssec;

import org.jspecify.annotations.NullMarked;
