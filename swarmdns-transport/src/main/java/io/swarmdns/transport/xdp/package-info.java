/// DNS over UDP through AF_XDP, which bypasses the Linux network stack. Start reading at
/// [XdpFrontend].
///
/// [XdpProgram] runs in the network driver and redirects a query to an [XdpQueue] only if the
/// response can return through the same interface. All other packets reach the ordinary sockets,
/// which stay open.
@NullMarked
package io.swarmdns.transport.xdp;

import org.jspecify.annotations.NullMarked;
