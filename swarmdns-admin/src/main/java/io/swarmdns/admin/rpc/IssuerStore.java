package io.swarmdns.admin.rpc;

import io.swarmdns.gossip.identity.Identity;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;

/// With what this node issues certificates, and by whom its own was issued.
public interface IssuerStore {
  /// The issuing certificate above this node's own.
  X509Certificate ownIssuer();

  /// Keeps another issuing certificate with its key, and issues with it from now on.
  ///
  /// @throws GeneralSecurityException when it is not this swarm's
  void install(Identity.IssuerKey issuing) throws IOException, GeneralSecurityException;
}
