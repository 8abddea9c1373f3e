package io.swarmdns.raft.ratis;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/// Authorizes messages on the log port. TLS accepts any node certificate of the cluster, and each
/// message names its sender's peer ID. A node must not use another node's peer ID, because it could
/// then depose the leader or overwrite entries.
public interface PeerAccess {
  /// Returns the principal for a certificate that TLS has accepted. Called once per gRPC call.
  ///
  /// @throws CertificateException if the certificate does not identify a node
  PeerPrincipal principal(X509Certificate certificate) throws CertificateException;

  /// Returns the ID of the cluster's last recovery, which peers must share, or an empty string.
  default String recovery() {
    return "";
  }

  /// Returns whether the log must neither exchange messages nor accept proposals. It stays
  /// readable.
  default boolean isSuspended() {
    return false;
  }

  /// An authenticated caller. Thread-safe.
  interface PeerPrincipal {
    /// Returns whether the caller's certificate is still trusted. Called for each message, because
    /// the certificate may have been revoked since the handshake, or the TLS session may have been
    /// resumed without validation.
    boolean isTrusted();

    /// Returns whether the caller is entitled to use the given peer ID.
    boolean isPeer(String peerId);
  }
}
