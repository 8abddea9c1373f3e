/// DNS over UDP.
@NullMarked
package io.swarmdns.transport.udp;

import org.jspecify.annotations.NullMarked;
