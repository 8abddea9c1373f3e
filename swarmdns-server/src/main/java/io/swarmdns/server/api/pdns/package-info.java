/// PowerDNS' API, version 1, as its server answers it.
@NullMarked
package io.swarmdns.server.api.pdns;

import org.jspecify.annotations.NullMarked;
