package io.swarmdns.gossip.membership;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import java.nio.file.Path;
import java.util.List;

/// The settings for starting gossip on a node.
///
/// @param self the node's initial metadata; the name must match the node's certificate
/// @param advertised the address at which other nodes reach this node's peer port
/// @param profile the timing of failure detection
/// @param seeds the configured peers, which are supplemented by those in the member file
/// @param memberFile the file that stores the last known member addresses
public record MembershipSettings(
    NodeMetadata self,
    HostPort advertised,
    DetectionProfile profile,
    List<HostPort> seeds,
    Path memberFile) {
  public MembershipSettings {
    seeds = List.copyOf(seeds);
    if (!FrameFilter.isValid(self)) {
      throw new IllegalArgumentException(
          "this node's gossip metadata is too large: the limits are "
              + FrameFilter.METADATA_MAX_BYTES
              + " bytes in total, 255 characters per field and "
              + FrameFilter.DNS_ADDRESSES_MAX
              + " DNS addresses");
    }
  }
}
