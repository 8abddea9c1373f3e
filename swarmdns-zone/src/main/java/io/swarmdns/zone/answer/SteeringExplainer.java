package io.swarmdns.zone.answer;

import io.swarmdns.zone.answer.ZoneLookup.Outcome;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Explainer;
import io.swarmdns.zone.select.Explanation;
import io.swarmdns.zone.select.Selector;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.AddressBits;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Explains the answer to a query for a steered name, with the lookup and the selection that the
/// [Responder] uses.
public final class SteeringExplainer {
  private SteeringExplainer() {}

  /// Returns the explanation, or empty if the name has no steered RRset for the type or this node
  /// does not hold the zone. Wildcards apply, and a steered CNAME answers every type.
  ///
  /// @param zone a zone that encloses the name
  /// @param region the region of the node that receives the query; empty for this node
  public static Optional<Explanation> explain(
      ServedZones served,
      ZoneId zone,
      DomainName name,
      int type,
      InetAddress client,
      String region) {
    try (var lease = served.lease(zone).orElse(null)) {
      if (lease == null) {
        return Optional.empty();
      }
      var selector = new Selector(served.steering());
      selector.begin(region);
      return explain(served, lease.get(), name, type, selector, AddressBits.of(client));
    }
  }

  private static Optional<Explanation> explain(
      ServedZones served,
      ZoneVersion zone,
      DomainName name,
      int type,
      Selector selector,
      AddressBits client) {
    var parsed = new ParsedName(served.hasher());
    var lookup = new ZoneLookup(served.hasher());
    try {
      byte[] wire = name.wire();
      parsed.set(wire, wire.length);
      var outcome = lookup.find(zone, parsed, name.labelCount() - zone.originLabels(), type);
      var index = zone.steered();
      if (index == null || outcome != Outcome.FOUND && outcome != Outcome.WILDCARD) {
        return Optional.empty();
      }
      int answerType = OwnerNode.has(lookup.node(), OwnerNode.CNAME) ? RrType.CNAME : type;
      var owner = owner(lookup.node(), zone);
      return Optional.ofNullable(index.get(lookup.ownerHash(parsed), answerType))
          .map(it -> Explainer.explain(selector, owner, it, client.high(), client.low()));
    } finally {
      // Both objects own off-heap memory, which is freed when they become unreachable.
      Reference.reachabilityFence(parsed);
      Reference.reachabilityFence(lookup);
    }
  }

  private static DomainName owner(long node, ZoneVersion zone) {
    byte[] wire =
        ByteBuffer.allocate(OwnerNode.nameLength(node) + zone.originLength())
            .put(OwnerNode.nameBytes(node))
            .put(zone.origin().wire())
            .array();
    return DomainName.ofWire(wire, 0, wire.length);
  }
}
