/// The HTTP server, and DNS over HTTPS (RFC 8484).
@NullMarked
package io.swarmdns.transport.http;

import org.jspecify.annotations.NullMarked;
