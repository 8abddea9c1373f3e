package io.swarmdns.gossip.membership;

/// Why a frame, or a part of one, was not passed on.
public enum DropReason {
  /// Larger than 64 KiB.
  OVERSIZE("oversize"),
  /// Not what its qualifier promises, or out of range.
  MALFORMED("malformed"),
  /// No message of the protocol.
  UNKNOWN_QUALIFIER("unknown_qualifier"),
  /// Speaks for another than the one whose certificate the connection has.
  WRONG_SENDER("not_its_own"),
  /// Asks to ping whom this node does not know, at that address.
  UNKNOWN_TARGET("unknown_target"),
  /// An answer that nobody waits for: too late, or made up.
  UNSOLICITED("unsolicited"),
  /// More than a peer may send in that time.
  RATE_LIMITED("too_many"),
  /// What only the member itself may say; honest nodes pass such records on in their tables.
  THIRD_PARTY_CLAIM("hearsay"),
  /// About an enrolment that was revoked.
  REVOKED("revoked"),
  /// From a second process of a node whose first process is still a member.
  DUPLICATE("duplicate");

  private final String label;

  DropReason(String label) {
    this.label = label;
  }

  /// The value of the metric's label, which dashboards depend on.
  public String label() {
    return label;
  }
}
