package io.swarmdns.zone.steer;

import io.swarmdns.zone.text.Prefix;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Maps every IP address to a value that is derived from the rules whose networks contain the
/// address. Immutable. Lookups do not allocate.
public final class NetworkMap<T> {
  private static final List<Prefix> EVERYWHERE =
      List.of(Prefix.parse("0.0.0.0/0"), Prefix.parse("::/0"));

  private final AddressMap numbers;
  private final List<T> values;

  /// One network of a rule, which ends before the address `end`.
  private record Span<R>(R rule, BigInteger end) {}

  private NetworkMap(AddressMap numbers, List<T> values) {
    this.numbers = numbers;
    this.values = values;
  }

  /// @param networks returns the networks of a rule; a rule without networks applies everywhere
  /// @param combiner derives a value from the rules that apply to an address, in any order
  /// @throws IllegalArgumentException if there are more than 65,536 different values
  public static <R, T> NetworkMap<T> of(
      List<R> rules, Function<R, Collection<Prefix>> networks, Function<List<R>, T> combiner) {
    var ipv4 = new RangeMap.Builder();
    var ipv6 = new RangeMap.Builder();
    var numbers = new LinkedHashMap<T, Integer>();
    var open = new ArrayList<Span<R>>();
    spansByStart(rules, networks)
        .headMap(RuleMatcher.IPV6_END)
        .forEach((start, spans) -> {
          open.removeIf(span -> span.end().equals(start));
          open.addAll(spans);
          T value = combiner.apply(open.stream().map(Span::rule).toList());
          int number = numbers.computeIfAbsent(value, _ -> numbers.size());
          var family = start.compareTo(RuleMatcher.IPV6_START) < 0 ? ipv4 : ipv6;
          family.setFrom(start.shiftRight(Long.SIZE).longValue(), start.longValue(), number);
        });
    if (numbers.size() > RangeMap.VALUE_MAX + 1) {
      throw new IllegalArgumentException("the networks overlap in too many different ways");
    }
    return new NetworkMap<>(
        new AddressMap(ipv4.build(), ipv6.build()), List.copyOf(numbers.keySet()));
  }

  /// Returns every address at which a network starts or ends, with the networks that start there.
  private static <R> SortedMap<BigInteger, List<Span<R>>> spansByStart(
      List<R> rules, Function<R, Collection<Prefix>> networks) {
    var spans = new TreeMap<BigInteger, List<Span<R>>>();
    EVERYWHERE.forEach(family -> spans.put(RuleMatcher.start(family), new ArrayList<>()));
    for (var rule : rules) {
      var listed = networks.apply(rule);
      for (var network : listed.isEmpty() ? EVERYWHERE : listed) {
        var span = new Span<>(rule, RuleMatcher.end(network));
        spans.computeIfAbsent(RuleMatcher.start(network), _ -> new ArrayList<>()).add(span);
        spans.putIfAbsent(span.end(), new ArrayList<>());
      }
    }
    return spans;
  }

  /// @param high the first half of the address; an IPv4 address is IPv4-mapped
  public T get(long high, long low) {
    return values.get(RangeMap.value(numbers.lookup(high, low)));
  }

  /// Returns each value that at least one address has.
  public List<T> values() {
    return values;
  }

  /// Returns the map from addresses to the indexes of the [#values].
  AddressMap numbers() {
    return numbers;
  }
}
