package io.swarmdns.zone.view;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.NetworkMap;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The [QueryGrant]s of a cluster, indexed by the zones that they name. Immutable.
public final class QueryGrants {
  private final Map<String, NameIndex> byView = new HashMap<>();

  /// The effect of a rule at a name. A later constant overrides an earlier one.
  private enum Effect {
    NONE,
    ALLOWS_ZONE,
    ALLOWS_SUBTREE,
    DENIES_SUBTREE
  }

  /// A grant without its zones, so that zones with equal rules can share a [RequesterTable].
  private record Rule(Effect effect, Set<Prefix> networks, Set<DomainName> keys) {}

  /// @param hasher the hash function of the names that are passed to [#allows]
  public QueryGrants(NameHash hasher, List<QueryGrant> grants) {
    var rulesByZone = new HashMap<ZoneId, List<Rule>>();
    for (var grant : grants) {
      var allowing = grant.includesPrivate() ? Effect.ALLOWS_SUBTREE : Effect.ALLOWS_ZONE;
      var effect = grant.isException() ? Effect.DENIES_SUBTREE : allowing;
      var rule = new Rule(effect, grant.networks(), grant.keys());
      var zones = grant.zones().isEmpty() ? Set.of(ZoneId.of(DomainName.ROOT)) : grant.zones();
      zones.forEach(zone -> rulesByZone.computeIfAbsent(zone, _ -> new ArrayList<>()).add(rule));
    }
    var shared = new HashMap<List<Rule>, RequesterTable>();
    var tables = new HashMap<String, SortedMap<Long, RequesterTable>>();
    rulesByZone.forEach((zone, rules) ->
        tables
            .computeIfAbsent(zone.view(), _ -> new TreeMap<>())
            .put(
                hasher.hash(zone.origin().wire()),
                shared.computeIfAbsent(rules, RequesterTable::new)));
    tables.forEach((view, byHash) -> byView.put(view, new NameIndex(byHash)));
  }

  public boolean isEmpty() {
    return byView.isEmpty();
  }

  /// Returns whether a requester may query a private zone. Does not allocate.
  ///
  /// @param apex the index of the label in `name` at which the zone's origin starts
  /// @param view the view that holds the zone, which need not be the requester's view
  /// @param high the first half of the requester's address; an IPv4 address is IPv4-mapped
  /// @param key the verified TSIG key, or null if the query is unsigned
  public boolean allows(
      ParsedName name, int apex, String view, long high, long low, @Nullable DomainName key) {
    var index = byView.get(view);
    boolean isAllowed = false;
    for (int label = apex; index != null && label <= name.labelCount(); label++) {
      var table = index.get(name.hash(label));
      var effect = table == null ? Effect.NONE : table.effect(high, low, key);
      if (effect == Effect.DENIES_SUBTREE) {
        return false;
      }
      boolean namesZone = label == apex && label < name.labelCount();
      isAllowed |= effect == Effect.ALLOWS_SUBTREE || (effect == Effect.ALLOWS_ZONE && namesZone);
    }
    return isAllowed;
  }

  /// The names that have rules in one view. The hash identifies a name, because it has 64 bits and
  /// a secret key.
  private static final class NameIndex {
    private final long[] hashes;
    private final List<RequesterTable> tables;

    NameIndex(SortedMap<Long, RequesterTable> byHash) {
      hashes = byHash.keySet().stream().mapToLong(Long::longValue).toArray();
      tables = List.copyOf(byHash.values());
    }

    @Nullable RequesterTable get(long hash) {
      int index = Arrays.binarySearch(hashes, hash);
      return index < 0 ? null : tables.get(index);
    }
  }

  /// The combined effect of the rules at one name, by address and TSIG key.
  private static final class RequesterTable {
    private final NetworkMap<Effect> withAnyKey;
    private final Map<DomainName, NetworkMap<Effect>> byKey = new HashMap<>();

    RequesterTable(List<Rule> rules) {
      withAnyKey = compile(rules, Set::isEmpty);
      rules.stream()
          .flatMap(rule -> rule.keys().stream())
          .distinct()
          .forEach(
              key -> byKey.put(key, compile(rules, keys -> keys.isEmpty() || keys.contains(key))));
    }

    private static NetworkMap<Effect> compile(List<Rule> rules, Predicate<Set<DomainName>> keys) {
      return NetworkMap.of(
          rules.stream().filter(rule -> keys.test(rule.keys())).toList(),
          Rule::networks,
          matching ->
              matching.stream()
                  .map(Rule::effect)
                  .max(Comparator.naturalOrder())
                  .orElse(Effect.NONE));
    }

    Effect effect(long high, long low, @Nullable DomainName key) {
      return (key == null ? withAnyKey : byKey.getOrDefault(key, withAnyKey)).get(high, low);
    }
  }
}
