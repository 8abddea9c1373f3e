/// DNS over TCP (RFC 7766) and other streams.
@NullMarked
package io.swarmdns.transport.tcp;

import org.jspecify.annotations.NullMarked;
