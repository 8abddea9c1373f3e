package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressBits;
import io.swarmdns.zone.view.QueryGrants;
import io.swarmdns.zone.view.ViewZones;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the zone that answers a name for one requester.
///
/// The result is the closest enclosing zone among all zones that the requester's view serves. A
/// private zone is skipped unless the requester has a query grant, as if the zone did not exist.
/// The result can be a placeholder for a remote zone. Reusable, allocation-free and not
/// thread-safe.
public final class ZoneFinder {
  private final ServedZones served;

  // The state of the served zones at the last call of begin().
  private ZoneTable table;
  private QueryGrants grants;
  private Set<ZoneId> markedPrivate = Set.of();
  private Set<ZoneId> restricted = Set.of();
  private boolean mayHaveExpired;

  // The requester.
  private @Nullable DomainName key;
  private ViewZones view = ViewZones.DEFAULT;
  private long clientHigh;
  private long clientLow;

  // Details of the zone that was found last.
  private @Nullable ZoneVersion version;
  private int apexLabel;

  public ZoneFinder(ServedZones served) {
    this.served = served;
    table = served.current();
    grants = served.queryGrants();
  }

  /// Returns the zone that answers a requester's query. Allocates.
  ///
  /// @param local the address that received the query
  /// @param key the query's verified TSIG key
  public static Optional<Zone> closest(
      ServedZones served,
      DomainName name,
      int type,
      InetAddress client,
      InetAddress local,
      Optional<DomainName> key) {
    var finder = new ZoneFinder(served);
    finder.begin(key.orElse(null));
    var from = AddressBits.of(client);
    var to = AddressBits.of(local);
    var view =
        served.views().selector(finder.key).select(from.high(), from.low(), to.high(), to.low());
    finder.setRequester(view, from.high(), from.low());
    var parsed = new ParsedName(served.hasher());
    try {
      parsed.set(name.wire(), name.wireLength());
      return Optional.ofNullable(finder.find(parsed, type));
    } finally {
      Reference.reachabilityFence(parsed); // it owns off-heap memory
    }
  }

  /// Reads the current zones and grants, which apply to all searches until the next call.
  ///
  /// @param verifiedKey the TSIG key of these requests, or null if they are unsigned
  public void begin(@Nullable DomainName verifiedKey) {
    key = verifiedKey;
    table = served.current();
    mayHaveExpired = served.isSilent();
    grants = served.queryGrants();
    markedPrivate = served.markedPrivate();
    restricted = served.restrictedZones();
  }

  /// Sets the view and the source address for the next searches. An IPv4 address is IPv4-mapped.
  public void setRequester(ViewZones requesterView, long high, long low) {
    view = requesterView;
    clientHigh = high;
    clientLow = low;
  }

  /// Returns the zone that answers a query, or null if there is none. A DS query for a zone apex
  /// uses the parent zone, if the requester can see one (RFC 4035 §3.1.4.1).
  public @Nullable Zone find(ParsedName name, int type) {
    var parent = type == RrType.DS ? findFrom(name, 1) : null;
    return parent != null ? parent : findFrom(name, 0);
  }

  private @Nullable Zone findFrom(ParsedName name, int from) {
    var sources = view.sources();
    int last = table.lastApexLabel(name);
    for (int label = Math.max(from, table.firstApexLabel(name)); label <= last; label++) {
      for (int i = 0; i < sources.size(); i++) {
        var zone = table.at(name, label, sources.get(i));
        if (zone != null && view.serves(zone.id()) && isVisible(zone, name, label)) {
          return zone;
        }
      }
    }
    return null;
  }

  /// Reads the zone's version only once, so that the version that was checked also answers.
  private boolean isVisible(Zone zone, ParsedName name, int label) {
    var held = zone.held();
    version = held == null ? null : held.served();
    apexLabel = label;
    return !isPrivate(zone)
        || grants.allows(name, label, zone.id().view(), clientHigh, clientLow, key);
  }

  private boolean isPrivate(Zone found) {
    return (version != null && version.isPrivate())
        || (!markedPrivate.isEmpty() && markedPrivate.contains(found.id()));
  }

  /// Returns whether a private zone or a zone in a view answers the name, and lies below the zone
  /// whose origin starts at `label`. Such a zone often has no delegation in its parent.
  public boolean findsInternalZoneBelow(ParsedName name, int type, int label) {
    var zone = view.isDefault() && grants.isEmpty() ? null : find(name, type);
    return zone != null && apexLabel < label && (!zone.id().isInDefaultView() || isPrivate(zone));
  }

  /// Returns the index of the label at which the origin of the zone that was found starts.
  public int apexLabel() {
    return apexLabel;
  }

  /// Returns the local version of the zone that was found, or null if the zone is remote.
  public @Nullable ZoneVersion version() {
    return version;
  }

  /// Returns whether this node holds a version of the zone that was found, which has not expired.
  public boolean isAvailable(Zone found) {
    return version != null && !(mayHaveExpired && version.hasExpired(found.silentSeconds()));
  }

  /// Returns whether a zone is one of [ServedZones#restrictedZones].
  public boolean isRestricted(Zone zone) {
    return !restricted.isEmpty() && restricted.contains(zone.id());
  }
}
