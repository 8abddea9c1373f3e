package io.swarmdns.peer.identity;

import java.time.Instant;

/// Provides the revocation status of the cluster's certificates, from the replicated settings. The
/// methods are called in every handshake and for every message, so they must be fast. Thread-safe.
@FunctionalInterface
public interface Enrolments {
  /// @param enrolment the enrolment ID, 32 hexadecimal digits
  boolean isRevoked(String enrolment);

  /// Returns whether the issuing certificate with this distinguished name has been replaced. Anyone
  /// who still has the old issuing key, such as a removed node, can forge certificates for any name
  /// and enrolment ID.
  default boolean isReplaced(String issuer) {
    return false;
  }

  /// Returns whether an issuing certificate was created after the last known replacement. A node
  /// that has missed a replacement must accept the nodes that have joined since, or it could not
  /// catch up.
  default boolean isSuccessor(Instant created) {
    return false;
  }

  /// Returns whether the cluster's settings list the certificate's public key for the certificate's
  /// subject.
  default boolean isKnown(CertifiedKey certificate) {
    return true;
  }

  /// Returns the ID of the last recovery of this node's cluster, or an empty string.
  default String recovery() {
    return "";
  }

  /// Called for each certificate that is accepted in a TLS handshake.
  default void accepted(CertifiedKey certificate) {}
}
