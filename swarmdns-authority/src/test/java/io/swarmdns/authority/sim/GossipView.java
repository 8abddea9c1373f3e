package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.GossipNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// One node's simulated gossip view of the other nodes. Failures are detected after a delay, and a
/// node's metadata can arrive later than its liveness.
final class GossipView {
  private static final int DETECTION_MICROS_MIN = 2_000_000;
  private static final int DETECTION_MICROS_MAX = 5_000_000;

  private final RandomGenerator random;
  private final Map<String, Sighting> sightings = new TreeMap<>();

  /// The metadata that a node gossips about itself.
  ///
  /// @param ready whether the node has caught up with the committed log
  record Metadata(String node, String peerId, int logPort, String region, boolean ready) {}

  private static final class Sighting {
    Metadata metadata;
    long seenMicros;
    long aliveSinceMillis;
    long detectionMicros;
    boolean alive;

    Sighting(Metadata metadata) {
      this.metadata = metadata;
    }
  }

  GossipView(RandomGenerator random) {
    this.random = random;
  }

  /// Records a gossip message from a node.
  void observe(Metadata facts, long nowMicros, long nowMillis) {
    var sighting = sightings.computeIfAbsent(facts.node(), _ -> new Sighting(facts));
    if (!sighting.alive) {
      sighting.alive = true;
      sighting.aliveSinceMillis = nowMillis;
      sighting.detectionMicros = random.nextInt(DETECTION_MICROS_MIN, DETECTION_MICROS_MAX);
    }
    sighting.seenMicros = nowMicros;
    if (random.nextInt(4) != 0) {
      sighting.metadata = facts;
    }
  }

  /// Marks nodes as dead if no gossip has arrived from them within the detection time.
  void detectFailures(long nowMicros) {
    for (var sighting : sightings.values()) {
      if (nowMicros - sighting.seenMicros > sighting.detectionMicros) {
        sighting.alive = false;
      }
    }
  }

  boolean isAlive(String node) {
    var sighting = sightings.get(node);
    return sighting != null && sighting.alive;
  }

  boolean isReady(String node) {
    var sighting = sightings.get(node);
    return sighting != null && sighting.alive && sighting.metadata.ready();
  }

  /// Returns the last known peer ID of a node, whether or not the node is alive.
  Optional<String> lastPeerId(String node) {
    return metadata(node).map(Metadata::peerId).filter(peer -> !peer.isEmpty());
  }

  /// Returns the last known region of a node.
  Optional<String> region(String node) {
    return metadata(node).map(Metadata::region);
  }

  private Optional<Metadata> metadata(String node) {
    return Optional.ofNullable(sightings.get(node)).map(sighting -> sighting.metadata);
  }

  Collection<GossipNode> aliveNodes() {
    var heard = new ArrayList<GossipNode>();
    for (var sighting : sightings.values()) {
      var facts = sighting.metadata;
      if (sighting.alive && !facts.peerId().isEmpty()) {
        heard.add(
            new GossipNode(
                facts.node(),
                facts.peerId(),
                facts.node(),
                facts.logPort(),
                facts.region(),
                sighting.aliveSinceMillis,
                true));
      }
    }
    return heard;
  }
}
