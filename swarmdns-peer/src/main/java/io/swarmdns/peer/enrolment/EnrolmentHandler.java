package io.swarmdns.peer.enrolment;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.Role;
import java.util.List;
import java.util.Optional;

/// Decides whether a node is allowed to join, based on the join tokens and enrolled nodes in the
/// replicated settings. The methods can block: [EnrolmentService] does not call them on an event
/// loop.
public interface EnrolmentHandler {
  /// Redeems a single-use join token. A repeated request with the same token, node name and
  /// enrolment ID is granted again, so a node can retry with the same key after a lost response.
  ///
  /// @param secretHash the SHA-256 hash of the token's secret
  /// @param node the requested node name, already validated by `NodeName`
  /// @param enrolment the enrolment ID: 16 bytes in hexadecimal, derived from the caller's public
  ///   key
  Verdict redeemToken(byte[] secretHash, String node, String enrolment);

  /// Returns the bootstrap handler, or empty if bootstrap is not configured on this node.
  default Optional<Bootstrap> bootstrap() {
    return Optional.empty();
  }

  /// Enrols nodes that have authenticated with the bootstrap secret.
  interface Bootstrap {
    BootstrapPlan plan();

    /// Returns the `ClusterId#fingerprint` of this cluster's root certificate.
    byte[] rootFingerprint();

    /// Enrols a node. If an unreachable member has the same name, the new node replaces that
    /// member. Idempotent.
    Verdict admit(String node, Role role, String enrolment);
  }

  /// The outcome of an enrolment request.
  sealed interface Verdict {}

  /// The enrolment was granted.
  ///
  /// @param peers the gossip addresses of other nodes
  /// @param predecessors the number of previously removed nodes with the same name
  record Granted(Role role, List<HostPort> peers, int predecessors) implements Verdict {}

  record Refused(Refusal refusal) implements Verdict {}

  /// The cluster cannot enrol the node at present. The node should retry later.
  record Deferred(String reason) implements Verdict {}

  /// The reasons for rejecting an enrolment, each with its error message.
  enum Refusal {
    UNKNOWN_TOKEN(
        "the cluster does not recognize the join token: it was revoked or is"
            + " not genuine. Create a new one with: swarmctl token create"),
    EXPIRED_TOKEN("the join token has expired. Create a new one with: swarmctl token create"),
    USED_TOKEN(
        "the join token has already been used. Create a new one with: swarmctl token create"),
    OTHER_NAME("the join token was created for a different node name"),
    NAME_TAKEN(
        "the cluster already has a node with this name."
            + " Choose another name, or remove that node with: swarmctl node remove NAME"),
    REVOKED_KEY(
        "this key belonged to a node that was removed from the cluster. Join with a new key"),
    NOT_AN_ISSUER("this node does not issue certificates. Join through a primary node"),
    NO_QUORUM("the cluster cannot enrol the node now: a majority of its voters is not reachable");

    private final String text;

    Refusal(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }
}
