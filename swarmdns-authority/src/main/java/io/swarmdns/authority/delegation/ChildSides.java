package io.swarmdns.authority.delegation;

import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.SigningPolicyValues;
import io.swarmdns.authority.jobs.HolderCalls;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.ChildSide;
import io.swarmdns.proto.ZoneCutRequest;
import io.swarmdns.proto.ZoneCutsGrpc;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives the records that a child zone requires in its parent zone.
public record ChildSides(ParentZones parents) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int ENDANGERED_MAX = 10;

  /// Reads the current state of a child zone in any placement group. Blocks.
  ///
  /// @return no RRsets if the zone has no name servers of its own
  /// @throws IllegalStateException if no holder of the zone replies
  public ChildSide read(ZoneId child) {
    var sides = parents.sides();
    var group = sides.heldGroup().apply(child);
    if (group.isEmpty()) {
      var request = ZoneCutRequest.newBuilder().setChild(child.toString()).build();
      return HolderCalls.first(
          sides.holders().apply(sides.locator().groupOf(child).orElse(0)),
          child,
          node -> ZoneCutsGrpc.newBlockingStub(node).withDeadlineAfter(TIMEOUT).readChild(request));
    }
    group.get().catchUp();
    return held(child, group.get(), sides.locator().settings().get())
        .orElse(ChildSide.getDefaultInstance());
  }

  /// Returns empty if the group lacks the zone, or if the zone has no name servers of its own.
  Optional<ChildSide> held(ZoneId child, GroupContext group, Settings now) {
    try (var lease = group.store().lease(child).orElse(null)) {
      if (lease == null || lease.get().isOverlay()) {
        return Optional.empty();
      }
      var zone = lease.get();
      var side = nameServers(zone, group.store().hasher());
      side.ifPresent(it -> addDs(zone, group, now, it));
      return side.map(ChildSide.Builder::build);
    }
  }

  /// Returns the side of a zone that is about to be created, and therefore has no keys in the
  /// cluster.
  public static ChildSide ofNewZone(ZoneVersion zone, NameHash hasher) {
    var side = nameServers(zone, hasher);
    if (!zone.isSigned()) {
      side.ifPresent(it -> it.addRrsets(rrset(zone.origin(), RrType.DS, null)));
    }
    return side.orElseGet(ChildSide::newBuilder).build();
  }

  /// Returns the NS RRset and its glue, or empty if the zone has no name servers of its own.
  private static Optional<ChildSide.Builder> nameServers(ZoneVersion zone, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var servers = DerivedData.rrsets(zone, zone.origin(), lookup).get(RrType.NS);
    if (servers == null || Placeholders.matches(RrType.NS, servers)) {
      return Optional.empty();
    }
    var side = ChildSide.newBuilder().addRrsets(rrset(zone.origin(), RrType.NS, servers));
    for (var host : ManagedRRsets.hostsInside(zone.origin(), servers)) {
      addGlue(host, DerivedData.rrsets(zone, host, lookup), side);
    }
    return Optional.of(side);
  }

  private static io.swarmdns.proto.RRsetChange rrset(
      DomainName owner, int type, @Nullable RRsetData data) {
    return ZoneMessages.message(new RRsetChange(owner, type, null, data));
  }

  /// A host without addresses in the child zone may be in a zone further down, so the parent keeps
  /// its own glue for that host.
  private static void addGlue(
      DomainName host, Map<Integer, RRsetData> rrsets, ChildSide.Builder side) {
    if (rrsets.containsKey(RrType.A) || rrsets.containsKey(RrType.AAAA)) {
      side.addRrsets(rrset(host, RrType.A, rrsets.get(RrType.A)))
          .addRrsets(rrset(host, RrType.AAAA, rrsets.get(RrType.AAAA)));
    }
  }

  /// Adds nothing if a person decides about the DS records.
  private void addDs(ZoneVersion zone, GroupContext group, Settings now, ChildSide.Builder side) {
    var keys = now.zoneKeys(zone.id()).orElse(null);
    if (keys == null ? zone.isSigned() : keys.getManual()) {
      return;
    }
    if (keys == null || keys.getEnding() || keys.getStripping()) {
      side.addRrsets(rrset(zone.origin(), RrType.DS, null));
      return;
    }
    // RFC 8901 lets signers exchange only their ZSKs, so the other signer's DS record is unknown.
    if (keys.getForeignKeysCount() > 0
        && keys.getForeignKeysList().stream()
            .noneMatch(key -> KeyData.isEntryPoint(key.toByteArray()))) {
      return;
    }
    var records = new KnownDs(zone.id(), keys).required();
    if (records.isEmpty()) {
      // Until this cluster's first key is ready, the DS records of another signer stay.
      if (keys.getForeignKeysCount() == 0) {
        side.addRrsets(rrset(zone.origin(), RrType.DS, null));
      }
      return;
    }
    if (keys.getParentKeysCount() == 0 && !hasRequestedDs(zone.id(), now)) {
      endangered(zone.id(), group, now)
          .map(ZoneId::toString)
          .sorted()
          .limit(ENDANGERED_MAX)
          .forEach(side::addEndangered);
    }
    if (side.getEndangeredCount() == 0) {
      int ttlSeconds = SigningPolicyValues.keyTtlSeconds(now.signingPolicy(keys));
      side.addRrsets(rrset(zone.origin(), RrType.DS, RRsetData.of(RrType.DS, ttlSeconds, records)));
    }
  }

  private static boolean hasRequestedDs(ZoneId child, Settings now) {
    return new DelegationSettings(now)
        .of(child).stream()
            .flatMap(delegation -> delegation.getChild().getRrsetsList().stream())
            .anyMatch(rrset -> rrset.getType() == RrType.DS && rrset.hasAfter());
  }

  /// Returns the zones that validating resolvers would reject once the child zone has a DS record:
  /// its twins in views that lack a DS RRset of their own, and the zones that it fails to delegate.
  private Stream<ZoneId> endangered(ZoneId child, GroupContext group, Settings now) {
    var twins =
        now.twins(child).stream()
            .filter(twin -> parents.sides().locator().isKnown(twin))
            .filter(twin ->
                !group.state().isOverlay(twin) && !new DelegationSettings(now).maintainsDs(twin));
    return Stream.concat(twins, parents.undelegatedChildren(child));
  }
}
