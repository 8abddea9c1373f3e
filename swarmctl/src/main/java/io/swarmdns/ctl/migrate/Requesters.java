package io.swarmdns.ctl.migrate;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/// A set of clients, identified as in an ACL: by source address and TSIG key.
///
/// @param byKey for each TSIG key, the source addresses of the clients that sign with that key
/// @param others the source addresses of the clients that send unsigned requests or sign with a key
///   that is not in `byKey`
public record Requesters(SortedMap<String, AddressSet> byKey, AddressSet others) {
  public static final Requesters NOBODY = from(AddressSet.NONE);
  public static final Requesters ANYBODY = from(AddressSet.ALL);

  public Requesters {
    byKey = Collections.unmodifiableSortedMap(new TreeMap<>(byKey));
  }

  public static Requesters from(AddressSet addresses) {
    return new Requesters(new TreeMap<>(), addresses);
  }

  public static Requesters withKey(String key) {
    return new Requesters(new TreeMap<>(Map.of(key, AddressSet.ALL)), AddressSet.NONE);
  }

  /// Returns the source addresses from which requests signed with this TSIG key are accepted.
  public AddressSet addressesFor(String key) {
    return byKey.getOrDefault(key, others);
  }

  /// Returns the addresses from which all requests are accepted, whether unsigned or signed with
  /// any key.
  public AddressSet regardlessOfKey() {
    return byKey.values().stream().reduce(others, AddressSet::and);
  }

  private Requesters combine(Requesters other, BinaryOperator<AddressSet> rule) {
    var keys = new TreeSet<>(byKey.keySet());
    keys.addAll(other.byKey.keySet());
    var combined = new TreeMap<String, AddressSet>();
    keys.forEach(key -> combined.put(key, rule.apply(addressesFor(key), other.addressesFor(key))));
    return new Requesters(combined, rule.apply(others, other.others));
  }

  public Requesters or(Requesters other) {
    return combine(other, AddressSet::or);
  }

  /// One element of an ACL, or several consecutive ones.
  ///
  /// @param allowed the matching clients that are not denied
  public record Rule(Requesters matching, Requesters allowed) {
    public static Rule allow(Requesters clients) {
      return new Rule(clients, clients);
    }

    public static Rule deny(Requesters clients) {
      return new Rule(clients, NOBODY);
    }
  }

  /// Returns the clients that an ACL allows if its first matching rule decides.
  public static Requesters firstMatch(List<Rule> rules) {
    return rules.isEmpty() ? NOBODY : merge(rules).allowed;
  }

  /// Merges halves, because adding one rule at a time takes quadratic time.
  private static Rule merge(List<Rule> rules) {
    if (rules.size() == 1) {
      return rules.getFirst();
    }
    var first = merge(rules.subList(0, rules.size() / 2));
    var second = merge(rules.subList(rules.size() / 2, rules.size()));
    return new Rule(
        first.matching.or(second.matching), first.allowed.or(second.allowed.minus(first.matching)));
  }

  public static Requesters union(List<Requesters> sets) {
    return firstMatch(sets.stream().map(Rule::allow).toList());
  }

  /// Returns the clients with one of the keys and one of the networks. As in a grant, an empty list
  /// matches all.
  public static Requesters of(List<String> keys, List<String> networks) {
    var signing = keys.isEmpty() ? ANYBODY : union(keys.stream().map(Requesters::withKey).toList());
    return networks.isEmpty()
        ? signing
        : signing.and(from(AddressSet.union(networks.stream().map(AddressSet::network).toList())));
  }

  public Requesters and(Requesters other) {
    return combine(other, AddressSet::and);
  }

  public Requesters minus(Requesters other) {
    return combine(other, AddressSet::minus);
  }

  public boolean isNobody() {
    return others.isEmpty() && byKey.values().stream().allMatch(AddressSet::isEmpty);
  }

  public boolean isAnybody() {
    return ANYBODY.isWithin(this);
  }

  public boolean isWithin(Requesters other) {
    return minus(other).isNobody();
  }

  /// Returns a copy of this set that keeps the entry for a TSIG key only if the key is in `known`.
  public Requesters retainKeys(Set<String> known) {
    var theirs = new TreeMap<>(byKey);
    theirs.keySet().retainAll(known);
    return new Requesters(theirs, others);
  }
}
