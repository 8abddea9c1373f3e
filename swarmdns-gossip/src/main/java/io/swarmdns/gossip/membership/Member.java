package io.swarmdns.gossip.membership;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import java.time.Instant;

/// This node's view of another live node.
///
/// @param name the node name from the member's certificate
/// @param enrolment the enrolment ID from the member's certificate, 32 hexadecimal digits
/// @param boot the boot number, which increases with every start of the member's process
/// @param address the member's gossip address
/// @param metadata the metadata that the member publishes
/// @param aliveSince the local time at which this node added the member
public record Member(
    String name,
    String enrolment,
    long boot,
    HostPort address,
    NodeMetadata metadata,
    Instant aliveSince) {
  boolean isSameProcess(Member other) {
    return name.equals(other.name) && enrolment.equals(other.enrolment) && boot == other.boot;
  }
}
