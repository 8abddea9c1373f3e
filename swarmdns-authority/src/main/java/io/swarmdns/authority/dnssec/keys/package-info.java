/// The stored keys of a zone, and access to their private parts. Start reading with [ZoneKeys].
@NullMarked
package io.swarmdns.authority.dnssec.keys;

import org.jspecify.annotations.NullMarked;
