/// Certificates for DNS over TLS (RFC 7858), and DNS over QUIC (RFC 9250).
@NullMarked
package io.swarmdns.transport.tls;

import org.jspecify.annotations.NullMarked;
