/// PEM encoding, PKCS #10 certificate signing requests and the [TrustStore], used by both nodes and
/// `swarmctl`. Start reading at [Pkcs10Request].
@NullMarked
package io.swarmdns.system.pki;

import org.jspecify.annotations.NullMarked;
