package io.swarmdns.gossip.identity;

import java.util.List;
import java.util.Optional;

/// The result of probing a [BootstrapPeer].
public sealed interface PeerState {
  /// A cluster member that has proven the secret.
  ///
  /// @param rootFingerprint SHA-256 of the cluster's root certificate, in hexadecimal
  record Member(String rootFingerprint) implements PeerState {}

  /// A node with a cluster's certificate that has not proven the secret: it has another secret or
  /// none, or runs an older version. It cannot be joined, but it prevents founding.
  record UnverifiedMember(String reason) implements PeerState {}

  /// A node without a cluster that has proven the secret.
  ///
  /// @param peer its [BootstrapPeer#id]
  /// @param enrolment derived from a key that is new at each start, so it identifies the process
  /// @param founders its [BootstrapPlan#founderList]
  /// @param objection its reason why no cluster may be founded
  record Waiting(String peer, String enrolment, List<String> founders, Optional<String> objection)
      implements PeerState {}

  /// No answer, or an answer from a node that has neither the secret nor a cluster.
  record Unreachable(String reason) implements PeerState {}
}
