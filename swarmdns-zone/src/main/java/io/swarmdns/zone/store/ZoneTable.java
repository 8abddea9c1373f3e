package io.swarmdns.zone.store;

import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A hash table of zones by ID. Adding or removing a zone, or changing several zones atomically,
/// creates a new table. A change to a single zone only replaces the version inside its [Zone].
/// Thread-safe.
///
/// The table uses open addressing with linear probing, in segments selected by the upper half of
/// the hash. A new table shares all unchanged segments with its predecessor, so adding a zone costs
/// about the same with 200,000 zones as with a few.
public final class ZoneTable {
  /// The average number of zones per segment above which the table is rebuilt with more segments.
  private static final int SEGMENT_ZONES = 256;

  private static final int CAPACITY_MIN = 4;

  private final NameHash hasher;
  private final @Nullable Zone[][] segments;
  private final int size;

  // Upper and lower bounds on the number of labels in any zone's origin.
  private final int deepest;
  private final int shallowest;

  /// Creates an empty table.
  ZoneTable(NameHash hasher) {
    this(hasher, new Zone[1][CAPACITY_MIN], 0, 0, 0);
  }

  private ZoneTable(
      NameHash hasher, @Nullable Zone[][] segments, int size, int deepest, int shallowest) {
    this.hasher = hasher;
    this.segments = segments;
    this.size = size;
    this.deepest = deepest;
    this.shallowest = shallowest;
  }

  /// Returns a new table with zones added and removed. A reader that uses a single table sees all
  /// these changes or none.
  ///
  /// @param added the zones to add, which replace existing zones with the same ID
  /// @param removed the IDs of the zones to remove; unknown IDs are ignored
  ZoneTable with(Collection<Zone> added, Collection<ZoneId> removed) {
    var next = new Draft(this, size + added.size());
    removed.forEach(next::remove);
    added.forEach(next::put);
    return next.finish();
  }

  /// A mutable table under construction.
  private static final class Draft {
    private final NameHash hasher;
    private final @Nullable Zone[][] segments;

    /// The number of zones in each segment, or -1 for a segment that is still shared with the
    /// previous table.
    private final int[] sizes;

    private int size;
    private int deepest;
    private int shallowest;

    /// @param sizeMax an upper bound on the number of zones in the new table
    Draft(ZoneTable before, int sizeMax) {
      hasher = before.hasher;
      deepest = before.deepest;
      shallowest = before.shallowest;
      if (sizeMax <= SEGMENT_ZONES * before.segments.length) {
        segments = before.segments.clone();
        sizes = new int[segments.length];
        Arrays.fill(sizes, -1);
        size = before.size;
      } else {
        // Fill the segments to about half of the limit, so that rebuilds are rare.
        segments = new Zone[Integer.highestOneBit(4 * (sizeMax / SEGMENT_ZONES))][CAPACITY_MIN];
        sizes = new int[segments.length];
        before.zones().forEach(this::put);
      }
    }

    void put(Zone zone) {
      int segment = segment(zone.hash(), segments);
      var zones = own(segment);
      int slot = find(zones, zone.hash(), zone.id());
      if (zones[slot] == null) {
        size++;
        if (2 * ++sizes[segment] > zones.length) {
          zones = resized(zones, 2 * zones.length);
          segments[segment] = zones;
          slot = find(zones, zone.hash(), zone.id());
        }
      }
      zones[slot] = zone;
      int labels = zone.origin().labelCount();
      deepest = size == 1 ? labels : Math.max(deepest, labels);
      shallowest = size == 1 ? labels : Math.min(shallowest, labels);
    }

    /// Returns a writable segment, copying it first if it is still shared with the previous table.
    private @Nullable Zone[] own(int segment) {
      if (sizes[segment] < 0) {
        segments[segment] = segments[segment].clone();
        sizes[segment] = count(segments[segment]);
      }
      return segments[segment];
    }

    private static int count(@Nullable Zone[] zones) {
      int count = 0;
      for (var zone : zones) {
        count += zone == null ? 0 : 1;
      }
      return count;
    }

    private static @Nullable Zone[] resized(@Nullable Zone[] zones, int capacity) {
      var next = new Zone[capacity];
      for (var zone : zones) {
        if (zone != null) {
          next[find(next, zone.hash(), zone.id())] = zone;
        }
      }
      return next;
    }

    void remove(ZoneId id) {
      long hash = hash(hasher, id);
      int segment = segment(hash, segments);
      if (segments[segment][find(segments[segment], hash, id)] == null) {
        return;
      }
      var zones = own(segment);
      int gap = find(zones, hash, id);
      size--;
      sizes[segment]--;
      // Move each later entry whose probe sequence passes through the gap into the gap, which
      // leaves a new gap (Knuth, volume 3, §6.4, algorithm R).
      int mask = zones.length - 1;
      int slot = gap + 1 & mask;
      for (var zone = zones[slot]; zone != null; zone = zones[slot]) {
        int home = (int) zone.hash() & mask;
        if ((slot - home & mask) >= (slot - gap & mask)) {
          zones[gap] = zone;
          gap = slot;
        }
        slot = slot + 1 & mask;
      }
      zones[gap] = null;
    }

    ZoneTable finish() {
      return new ZoneTable(hasher, segments, size, deepest, shallowest);
    }
  }

  private static long hash(NameHash hasher, ZoneId id) {
    return hasher.hash(id.origin().wire()) + offsetOf(id.view());
  }

  /// Returns the number that is added to the hash of an origin in this view. It is 0 only for the
  /// default view, so a search by the origin's hash finds no zone of another view.
  static long offsetOf(String view) {
    return view.isEmpty() ? 0 : (2L * view.hashCode() + 1) * 0x9e37_79b9_7f4a_7c15L;
  }

  private static int segment(long hash, @Nullable Zone[][] segments) {
    return (int) (hash >>> 32) & segments.length - 1;
  }

  /// Returns the slot of the zone in its segment, or the empty slot where the zone would be
  /// inserted.
  private static int find(@Nullable Zone[] zones, long hash, ZoneId id) {
    int slot = (int) hash & zones.length - 1;
    while (true) {
      var zone = zones[slot];
      if (zone == null || (zone.hash() == hash && zone.id().equals(id))) {
        return slot;
      }
      slot = slot + 1 & zones.length - 1;
    }
  }

  /// Returns a lower bound for the index of a label at which a zone's origin starts.
  int firstApexLabel(ParsedName name) {
    return name.labelCount() - deepest;
  }

  /// Like [#firstApexLabel], but returns an upper bound.
  int lastApexLabel(ParsedName name) {
    return name.labelCount() - shallowest;
  }

  /// Returns the view's zone whose origin equals the name's suffix that starts at `label`, or null.
  /// Does not allocate.
  @Nullable Zone at(ParsedName name, int label, String view) {
    long hash = name.hash(label) + offsetOf(view);
    var zones = segments[segment(hash, segments)];
    int slot = (int) hash & zones.length - 1;
    while (true) {
      var zone = zones[slot];
      if (zone == null) {
        return null;
      }
      if (zone.hash() == hash
          && name.suffixEquals(label, zone.originWire())
          && zone.id().view().equals(view)) {
        return zone;
      }
      slot = slot + 1 & zones.length - 1;
    }
  }

  public @Nullable Zone get(ZoneId id) {
    long hash = hash(hasher, id);
    var zones = segments[segment(hash, segments)];
    return zones[find(zones, hash, id)];
  }

  /// Returns all zones in no particular order.
  public List<Zone> zones() {
    List<Zone> all = new ArrayList<>(size);
    for (var zones : segments) {
      for (var zone : zones) {
        if (zone != null) {
          all.add(zone);
        }
      }
    }
    return all;
  }

  public int size() {
    return size;
  }
}
