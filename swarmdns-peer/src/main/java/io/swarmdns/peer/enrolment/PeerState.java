package io.swarmdns.peer.enrolment;

import java.util.List;
import java.util.Optional;

/// The result of probing a [BootstrapPeer].
public sealed interface PeerState {
  /// A cluster member that has authenticated with the bootstrap secret.
  ///
  /// @param rootFingerprint the SHA-256 hash of the cluster's root certificate, in hexadecimal
  record Member(String rootFingerprint) implements PeerState {}

  /// A node that has a cluster certificate but did not authenticate with the bootstrap secret. That
  /// node has a different secret, has no secret, or runs an older version. The local node cannot
  /// join through that node, and must not found a new cluster either.
  record UnverifiedMember(String reason) implements PeerState {}

  /// A node that has no cluster yet and has authenticated with the bootstrap secret.
  ///
  /// @param peer the node's [BootstrapPeer#id]
  /// @param enrolment the node's enrolment ID. It is derived from a key that is generated at each
  ///   start, so it identifies the process
  /// @param founders the node's [BootstrapPlan#founderList]
  /// @param objection the node's reason, if any, why a new cluster must not be founded
  record Waiting(String peer, String enrolment, List<String> founders, Optional<String> objection)
      implements PeerState {}

  /// The peer did not respond, or has neither the bootstrap secret nor a cluster certificate.
  record Unreachable(String reason) implements PeerState {}
}
