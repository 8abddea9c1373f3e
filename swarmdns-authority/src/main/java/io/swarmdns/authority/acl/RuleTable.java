package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The rules for one verb. Each is found by its zones, its keys, its networks and the names that it
/// is about. A request is compared with those that the most selective of them leaves, so that it
/// costs little however many rules there are.
final class RuleTable {
  private static final Comparator<Rule> EXCEPTIONS_FIRST =
      Comparator.comparing((Rule rule) -> !rule.isException()).thenComparingInt(Rule::number);

  private final List<Rule> rules;
  private final RuleIndex<DomainName> byZone;
  private final RuleIndex<DomainName> byKey;
  private final RuleIndex<Prefix> byNetwork;
  private final RuleIndex<NameRange> byName;
  private final List<Integer> lengthsOfIpv4;
  private final List<Integer> lengthsOfIpv6;

  private RuleTable(List<Rule> rules) {
    this.rules = rules;
    byZone = RuleIndex.of(rules, Rule::zones);
    byKey = RuleIndex.of(rules, Rule::keys);
    byNetwork = RuleIndex.of(rules, Rule::networks);
    byName = RuleIndex.of(rules, rule -> rule.records().names());
    lengthsOfIpv4 = lengths(rules, 4);
    lengthsOfIpv6 = lengths(rules, 16);
  }

  static RuleTable of(Verb verb, List<Setting> grants) {
    return new RuleTable(
        grants.stream()
            .flatMap(grant -> Rule.of(grant).stream())
            .filter(rule -> rule.verbs().contains(verb))
            .toList());
  }

  private static List<Integer> lengths(List<Rule> rules, int addressBytes) {
    return rules.stream()
        .map(Rule::networks)
        .flatMap(Collection::stream)
        .filter(network -> network.address().getAddress().length == addressBytes)
        .map(Prefix::length)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  Request request(DomainName zone, Asker asker) {
    boolean isIpv4 = asker.address().getAddress().length == 4;
    return Request.of(zone, asker, isIpv4 ? lengthsOfIpv4 : lengthsOfIpv6);
  }

  /// The rule that decides, if any fits: exceptions win.
  Optional<Rule> first(Request request) {
    return Stream.of(
            byZone.naming(request.zones()),
            byKey.naming(request.keys()),
            byNetwork.naming(request.networks()),
            request.isForWholeZone() ? List.of(rules) : byName.naming(request.names()))
        .min(Comparator.comparingInt(RuleIndex::count))
        .stream()
        .flatMap(Collection::stream)
        .flatMap(Collection::stream)
        .filter(rule -> rule.fits(request))
        .min(EXCEPTIONS_FIRST);
  }

  /// For people: grants that lack a single condition, and which.
  Stream<String> almost(Request request) {
    return rules.stream()
        .filter(rule -> !rule.isException())
        .flatMap(rule -> rule.onlyObstacle(request).stream());
  }
}
