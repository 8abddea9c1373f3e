/// Queries to other DNS servers, over UDP, TCP and TLS, optionally with TSIG.
@NullMarked
package io.swarmdns.authority.client;

import org.jspecify.annotations.NullMarked;
