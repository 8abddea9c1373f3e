package io.swarmdns.transport.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/// What a server proves who it is with.
///
/// @param chain the server's certificate first, then its issuers
public record ServerKey(PrivateKey key, List<X509Certificate> chain) {}
