package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.usage.ZoneCounters;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An entry in a [ZoneTable]: a zone's name, its placement group and its current version. A later
/// table may have a different object for the same zone, so look the zone up in each table
/// ([ZoneStore#current]). The tables of [ServedZones] also contain placeholders for zones that only
/// other nodes hold. Thread-safe.
public final class Zone {
  /// The largest unsigned 32-bit number. [#silentSeconds] returns this value for an expired zone,
  /// so that the result exceeds the zone's SOA EXPIRE value.
  private static final int FOR_EVER = 0xffff_ffff;

  private final ZoneId id;
  private final byte[] originWire;
  private final long hash;
  private final ZoneGroup group;
  private final ZoneCounters counters;
  private volatile @Nullable ZoneVersion current;

  Zone(NameHash hasher, ZoneVersion first, ZoneGroup group) {
    this(hasher, first.id(), first.originWire(), group);
    current = first;
  }

  /// Creates a placeholder for a zone that only other nodes hold.
  Zone(NameHash hasher, ZoneId id, ZoneGroup group) {
    this(hasher, id, id.origin().wire(), group);
  }

  private Zone(NameHash hasher, ZoneId id, byte[] originWire, ZoneGroup group) {
    this.id = id;
    this.originWire = originWire;
    this.hash = hasher.hash(originWire) + ZoneTable.offsetOf(id.view());
    this.group = group;
    counters = new ZoneCounters(id);
  }

  public ZoneId id() {
    return id;
  }

  public DomainName origin() {
    return id.origin();
  }

  /// Returns the current version. Call this method once per response, so that the whole response
  /// uses one version. Every zone in the table of a [ZoneStore] has a version.
  public ZoneVersion current() {
    return Objects.requireNonNull(
        current, "the zone has no local version: only other nodes hold it");
  }

  /// Returns the current version, or null if only other nodes hold the zone.
  public @Nullable ZoneVersion held() {
    return current;
  }

  public ZoneCounters counters() {
    return counters;
  }

  /// Returns the number of the zone's placement group.
  public int group() {
    return group.number();
  }

  /// Returns the number of seconds, unsigned, since the zone was last confirmed to be current. See
  /// [ZoneStore#silentFor].
  public int silentSeconds() {
    return group.expired().contains(id) ? FOR_EVER : group.silentSecondsOf(id);
  }

  /// Returns the seconds until the given version of this zone expires unless it is confirmed again
  /// (RFC 7314 §3). The result is between 0 and the SOA EXPIRE value.
  public long secondsUntilExpiry(ZoneVersion version, long nowMillis) {
    long withoutLeader = version.expireSeconds() - Integer.toUnsignedLong(silentSeconds());
    long withoutPrimary = (group.timers().get(id).endMillis() - nowMillis) / 1_000;
    return Math.max(0, Math.min(withoutLeader, withoutPrimary));
  }

  /// Returns the origin in wire format. The array is not a copy and must not be modified.
  byte[] originWire() {
    return originWire;
  }

  /// Returns the hash of the zone's ID. All tables that contain this zone use the same hash
  /// function.
  long hash() {
    return hash;
  }

  /// Makes a new version visible to readers. Only the zone's [ZoneStore] may do this.
  void publish(ZoneVersion next) {
    current = next;
  }
}
