package io.swarmdns.admin.rpc;

import io.swarmdns.peer.identity.ClusterCa;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/// Stores the issuing certificate and the issuing key of this node.
public interface IssuerStore {
  /// Returns the CA that issues certificates, or empty if this node has no issuing key.
  Optional<ClusterCa> authority();

  /// Returns the issuing certificate that signed this node's own certificate.
  X509Certificate ownIssuer();

  /// Returns whether this node stores issuing keys, even if it lacks the current one.
  boolean hasKeys();

  /// Stores a new issuing key. The node activates the key when its certificate has been committed.
  void addPending(PrivateKey key) throws IOException, GeneralSecurityException;
}
