package io.swarmdns.zone.steer;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the first matching rule of a steering policy for a client, and the scope of that result
/// for EDNS Client Subnet (RFC 7871). Obtain a table from [RuleTables].
///
/// A table normally has a *merged* form, in which neighbouring networks with the same rule form one
/// range. Without that form, a lookup evaluates the rules. The rule is the same either way, but the
/// scope may be longer, so that resolvers can reuse the answer for fewer clients.
///
/// Thread-safe. Lookups neither allocate nor lock.
public final class RuleTable {
  /// This reference keeps the table's entry in [RuleTables] alive.
  private final List<ClientMatch> matches;

  private final RuleMatcher matcher;
  private volatile State state;

  /// @param region the node region for which `merged` is valid
  /// @param scopeMin 0 only if the clients of both address families all get the same rule, because
  ///   some resolvers apply scope 0 to both families
  private record State(
      LocationTable locations, String region, @Nullable AddressMap merged, int scopeMin) {}

  RuleTable(List<ClientMatch> matches, LocationTable locations, String region) {
    this.matches = matches;
    matcher = new RuleMatcher(matches);
    state = unmerged(locations, region);
  }

  /// Returns the rule and the scope for a client, packed for [#rule] and [#scope].
  ///
  /// @param high the first half of the client's address; an IPv4 address is IPv4-mapped
  /// @param region the region of the node that received the query
  public int lookup(long high, long low, String region) {
    var now = state;
    var merged = now.merged();
    if (merged != null && (!matcher.needsRegion() || region.equals(now.region()))) {
      int found = merged.lookup(high, low);
      return RangeMap.pack(rule(found), Math.max(scope(found), now.scopeMin()));
    }
    int segment = matcher.segments().lookup(high, low);
    int place = now.locations().numbers().lookup(high, low);
    var location = now.locations().location(RangeMap.value(place));
    int scopeMin = matcher.needsNetworks() || now.locations().locationCount() > 0 ? 1 : 0;
    return RangeMap.pack(
        matcher.firstMatch(RangeMap.value(segment), location, region),
        Math.max(scopeMin, Math.max(scope(segment), scope(place))));
  }

  /// Returns, packed like a [#lookup], the value 1 for a private address that neither a rule nor
  /// the geolocation database names, and otherwise 0.
  public int lookupPrivate(long high, long low) {
    int found = matcher.unnamedPrivate.lookup(high, low);
    if (rule(found) == 0) {
      return found;
    }
    int place = state.locations().numbers().lookup(high, low);
    return RangeMap.pack(RangeMap.value(place) == 0 ? 1 : 0, Math.max(scope(found), scope(place)));
  }

  /// Prefetches the memory that [#lookup] will read for a client, and returns a meaningless value.
  public long touch(long high, long low) {
    var now = state;
    var merged = now.merged();
    return (merged == null ? now.locations().numbers() : merged).touch(high, low);
  }

  /// Returns the index of the rule in a result of [#lookup].
  public static int rule(int result) {
    return RangeMap.value(result);
  }

  /// Returns the scope prefix length in a result of [#lookup]: at most 32 for an IPv4 client.
  public static int scope(int result) {
    return RangeMap.scope(result);
  }

  /// Returns whether a rule has a continent, country or subdivision condition.
  public boolean needsLocations() {
    return matcher.needsLocations();
  }

  List<ClientMatch> matches() {
    return matches;
  }

  /// Switches to other locations or another region, and drops the merged form.
  synchronized void reset(LocationTable locations, String region) {
    state = unmerged(locations, region);
  }

  private State unmerged(LocationTable locations, String region) {
    return new State(matcher.needsLocations() ? locations : LocationTable.EMPTY, region, null, 0);
  }

  /// Returns the size of the merged form, or 0 if there is none.
  long mergedBytes() {
    var merged = state.merged();
    return merged == null ? 0 : merged.sizeBytes();
  }

  /// Builds the merged form, which takes a pass over all ranges of the location table.
  void merge() {
    var before = state;
    var merged = mergedForm(before.locations(), before.region());
    synchronized (this) {
      if (state.equals(before)) {
        state = new State(before.locations(), before.region(), merged, merged.isConstant() ? 0 : 1);
      }
    }
  }

  private AddressMap mergedForm(LocationTable locations, String region) {
    // A location recurs thousands of times within a segment, so its last result is cached.
    int[] cachedSegments = new int[locations.locationCount() + 1];
    int[] cachedRules = new int[cachedSegments.length];
    Arrays.fill(cachedSegments, -1);
    return matcher
        .segments()
        .combine(
            locations.numbers(),
            (segment, place) -> {
              if (cachedSegments[place] != segment) {
                cachedSegments[place] = segment;
                cachedRules[place] = matcher.firstMatch(segment, locations.location(place), region);
              }
              return cachedRules[place];
            });
  }
}
