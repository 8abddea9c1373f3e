package io.swarmdns.ctl.config;

import java.util.Collections;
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
