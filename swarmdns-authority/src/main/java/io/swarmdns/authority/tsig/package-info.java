/// TSIG keys and signatures (RFC 8945).
@NullMarked
package io.swarmdns.authority.tsig;

import org.jspecify.annotations.NullMarked;
