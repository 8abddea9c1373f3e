package io.swarmdns.gossip.membership;

import io.scalecube.cluster.ClusterMath;
import java.time.Duration;

/// The timing parameters of SWIM failure detection and dissemination. All times are in
/// milliseconds.
///
/// The time to detect a failure is the sum of two parts:
/// - The wait until the failed member is probed. This is at most members × ping interval, and is
///   roughly halved by each additional node that probes.
/// - The suspicion timeout, which is suspicion multiplier × ⌈log2(members + 1)⌉ × ping interval.
///
/// Shorter times detect failures sooner, but a healthy member is declared dead if its network or
/// process pauses for longer than the detection time.
///
/// @param pingInterval the protocol period: the interval between one node's probes
/// @param pingTimeout the timeout for a direct ack; the rest of the period is for indirect probes
/// @param pingHelpers the number of members that receive a ping-req for an indirect probe
/// @param suspicionMultiplier scales the suspicion timeout
/// @param gossipInterval the interval between dissemination rounds
/// @param gossipFanout the number of members contacted per round. Updates are accepted only from
///   their originator, so one round should reach all members of a typical cluster
/// @param gossipRepeat each update is sent in `gossipRepeat` × ⌈log2(members + 1)⌉ rounds
/// @param syncInterval the interval between full membership table exchanges with one member or seed
/// @param syncTimeout the timeout for the initial table exchange at startup
/// @param metadataTimeout the timeout for fetching a member's metadata, including connection setup
public record DetectionProfile(
    int pingInterval,
    int pingTimeout,
    int pingHelpers,
    int suspicionMultiplier,
    int gossipInterval,
    int gossipFanout,
    int gossipRepeat,
    int syncInterval,
    int syncTimeout,
    int metadataTimeout) {
  /// The profile for a data centre or city, with round-trip times of a few milliseconds. A cluster
  /// of three nodes detects a failure in 3.5 to 4.2 s.
  public static final DetectionProfile LAN =
      new DetectionProfile(500, 250, 3, 3, 250, 8, 3, 5_000, 3_000, 2_000);

  /// The profile for clusters that span regions. With a round-trip time of 80 ms, a new TLS
  /// connection and a ping take 240 ms, and one lost packet adds about 200 ms.
  public static final DetectionProfile WAN =
      new DetectionProfile(2_000, 1_000, 3, 4, 300, 8, 3, 15_000, 8_000, 5_000);

  public DetectionProfile {
    if (pingTimeout <= 0 || pingTimeout >= pingInterval) {
      throw new IllegalArgumentException(
          "the ping timeout must be positive and shorter than the ping interval");
    }
  }

  /// Returns the time during which an update is repeated.
  Duration disseminationTime(int members) {
    return Duration.ofMillis(
        ClusterMath.gossipDisseminationTime(gossipRepeat, members, gossipInterval));
  }
}
