package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The ACL rules for one operation (query, transfer, NOTIFY or UPDATE), indexed by zone, TSIG key,
/// network and name range. A request is compared only with the candidates from the most selective
/// index, so matching stays fast with many rules.
final class AclRuleTable {
  private static final Comparator<AclRule> EXCEPTIONS_FIRST =
      Comparator.comparing((AclRule rule) -> !rule.isException()).thenComparingInt(AclRule::number);

  private final List<AclRule> rules;
  private final Index<ZoneId> byZone;
  private final Index<DomainName> byKey;
  private final Index<Prefix> byNetwork;
  private final Index<NameRange> byName;
  private final List<Integer> lengthsOfIpv4;
  private final List<Integer> lengthsOfIpv6;

  private AclRuleTable(List<AclRule> rules) {
    this.rules = rules;
    byZone = Index.of(rules, AclRule::zones);
    byKey = Index.of(rules, AclRule::keys);
    byNetwork = Index.of(rules, AclRule::networks);
    byName = Index.of(rules, rule -> rule.records().names());
    lengthsOfIpv4 = lengths(rules, 4);
    lengthsOfIpv6 = lengths(rules, 16);
  }

  static AclRuleTable of(Verb verb, List<Setting> grants) {
    return new AclRuleTable(
        grants.stream()
            .flatMap(grant -> AclRule.of(grant).stream())
            .filter(rule -> rule.verbs().contains(verb))
            .toList());
  }

  private static List<Integer> lengths(List<AclRule> rules, int addressBytes) {
    return rules.stream()
        .map(AclRule::networks)
        .flatMap(Collection::stream)
        .filter(network -> network.address().getAddress().length == addressBytes)
        .map(Prefix::length)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  AclRequest request(ZoneId zone, Requester requester) {
    boolean isIpv4 = requester.address().getAddress().length == 4;
    return AclRequest.of(zone, requester, isIpv4 ? lengthsOfIpv4 : lengthsOfIpv6);
  }

  /// Returns the matching rule that decides the request, if any. Exceptions take precedence over
  /// grants.
  Optional<AclRule> decidingRule(AclRequest request) {
    return decidingRule(request, rule -> rule.matches(request));
  }

  /// Like [#decidingRule(AclRequest)], but with the caller's test for a matching rule.
  Optional<AclRule> decidingRule(AclRequest request, Predicate<AclRule> matches) {
    return Stream.of(
            byZone.candidates(request.zones()),
            byKey.candidates(request.keys()),
            byNetwork.candidates(request.networks()),
            request.isForWholeZone() ? List.of(rules) : byName.candidates(request.names()))
        .min(Comparator.comparingInt(Index::count))
        .stream()
        .flatMap(Collection::stream)
        .flatMap(Collection::stream)
        .filter(matches)
        .min(EXCEPTIONS_FIRST);
  }

  /// Returns a message for each grant that matches the request in all but one condition.
  Stream<String> nearMisses(AclRequest request) {
    return rules.stream()
        .filter(rule -> !rule.isException())
        .flatMap(rule -> rule.singleMismatch(request).stream());
  }

  /// An index of rules by the values of one condition.
  ///
  /// @param unconditional the rules that do not have this condition, and therefore match any value
  private record Index<T>(Map<T, List<AclRule>> byValue, List<AclRule> unconditional) {
    static <T> Index<T> of(List<AclRule> rules, Function<AclRule, Set<T>> condition) {
      var byValue = new HashMap<T, List<AclRule>>();
      var without = new ArrayList<AclRule>();
      for (var rule : rules) {
        var values = condition.apply(rule);
        if (values.isEmpty()) {
          without.add(rule);
        }
        values.forEach(value -> byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(rule));
      }
      return new Index<>(byValue, without);
    }

    /// Returns lists of the rules that match at least one of the values, including the
    /// unconditional rules.
    List<List<AclRule>> candidates(List<T> values) {
      var found = new ArrayList<List<AclRule>>();
      found.add(unconditional);
      values.forEach(value -> found.add(byValue.getOrDefault(value, List.of())));
      return found;
    }

    static int count(List<List<AclRule>> found) {
      return found.stream().mapToInt(Collection::size).sum();
    }
  }
}
