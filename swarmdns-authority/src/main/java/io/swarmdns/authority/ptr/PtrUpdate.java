package io.swarmdns.authority.ptr;

import static io.swarmdns.zone.store.AutomaticPtrs.MARK;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Computes the changes that make a reverse zone's automatic PTR records match its forward zones.
/// The caller holds a lease on the zone. Not thread-safe.
final class PtrUpdate {
  /// An address of a web server can have thousands of names, which would not fit into a response.
  static final int NAMES_MAX = 10;

  private final ZoneVersion zone;
  private final OwnerLookup lookup;
  private final Map<DomainName, Wanted> wanted = new TreeMap<>();

  /// The names of one address.
  private static final class Wanted {
    final TreeSet<DomainName> names = new TreeSet<>();
    int ttlSeconds = Integer.MAX_VALUE;
    RRsetData mark = AutomaticPtrs.PUBLIC_NAMES;

    RRsetData rrset() {
      return RRsetData.of(
          RrType.PTR, ttlSeconds, names.stream().limit(NAMES_MAX).map(DomainName::wire).toList());
    }
  }

  PtrUpdate(ZoneVersion zone, NameHash hasher) {
    this.zone = zone;
    lookup = new OwnerLookup(hasher);
  }

  void add(ForwardZone source) {
    String origin = zone.origin().toString();
    var network = AutomaticPtrs.network(zone);
    var enclosing =
        network
            .flatMap(it -> DomainName.parse(ReverseNames.of(it.address())).parent())
            .orElseGet(() -> DomainName.parse(ReverseNames.enclosing(origin)));
    for (var host : source.below(enclosing)) {
      var address = ForwardZone.address(host);
      var owner =
          (network.isPresent()
                  ? ReverseNames.ownerIn(address, origin, network.get())
                  : ReverseNames.ownerIn(address, origin))
              .map(DomainName::parse);
      if (owner.isPresent() && hasRoom(owner.get())) {
        add(
            owner.get(),
            ZoneMessages.name(host.getOwner()),
            host.getTtlSeconds(),
            source.isPrivate() ? AutomaticPtrs.PRIVATE_NAMES : AutomaticPtrs.PUBLIC_NAMES);
      }
    }
  }

  private void add(DomainName owner, DomainName host, int ttlSeconds, @Nullable RRsetData mark) {
    var ptr = wanted.computeIfAbsent(owner, _ -> new Wanted());
    ptr.names.add(host);
    ptr.ttlSeconds = Math.min(ptr.ttlSeconds, ttlSeconds);
    if (AutomaticPtrs.PRIVATE_NAMES.equals(mark)) {
      ptr.mark = AutomaticPtrs.PRIVATE_NAMES;
    }
  }

  /// Keeps the present automatic records that point to the given hosts.
  void keep(Predicate<DomainName> hosts) {
    var rrsets = new NodeRRsets(zone.origin());
    for (var owner : AutomaticPtrs.owners(zone)) {
      var rrset = present(owner, rrsets);
      if (rrset != null) {
        rrset.records().stream()
            .map(data -> DomainName.ofWire(data, 0, data.length))
            .filter(hosts)
            .forEach(
                host -> add(owner, host, rrset.ttlSeconds(), zone.notes().at(owner).get(MARK)));
      }
    }
  }

  /// Returns whether the name is neither delegated, nor redirected, nor defined by hand.
  private boolean hasRoom(DomainName owner) {
    return owner
            .upwards()
            .takeWhile(name -> name.isAtOrBelow(zone.origin()))
            .mapToLong(name -> lookup.find(zone, name))
            .noneMatch(node -> node != 0 && OwnerNode.has(node, OwnerNode.CUT | OwnerNode.DNAME))
        && AutomaticPtrs.hasRoom(DerivedData.authored(zone, owner, lookup).keySet());
  }

  /// Returns, for each name that must change, its new PTR RRset followed by the RRset's mark.
  List<List<RRsetChange>> changes() {
    var changes = new ArrayList<List<RRsetChange>>();
    for (var owner : AutomaticPtrs.owners(zone)) {
      if (!wanted.containsKey(owner)) {
        changes.add(change(owner, null, null));
      }
    }
    var rrsets = new NodeRRsets(zone.origin());
    wanted.forEach((owner, ptr) -> {
      var rrset = ptr.rrset();
      if (!ptr.mark.equals(zone.notes().at(owner).get(MARK))
          || !Objects.equals(rrset, present(owner, rrsets))) {
        changes.add(change(owner, rrset, ptr.mark));
      }
    });
    return changes;
  }

  private @Nullable RRsetData present(DomainName owner, NodeRRsets rrsets) {
    long node = lookup.find(zone, owner);
    if (node == 0) {
      return null;
    }
    rrsets.read(node);
    return rrsets.ofType(RrType.PTR);
  }

  private static List<RRsetChange> change(
      DomainName owner, @Nullable RRsetData rrset, @Nullable RRsetData mark) {
    return List.of(
        new RRsetChange(owner, RrType.PTR, null, rrset), new RRsetChange(owner, MARK, null, mark));
  }
}
