package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A grant or an exception, ready to be compared with requests. An empty set is no condition.
///
/// @param number by which people know it
record Rule(
    int number,
    boolean isException,
    Set<Verb> verbs,
    Set<DomainName> keys,
    Set<Prefix> networks,
    Set<DomainName> zones,
    RecordRange records) {
  private static final int LISTED_MAX = 3;

  /// What cannot be read lets nobody do anything: a grant of that kind is none, an exception is one
  /// for everybody and everything.
  static Optional<Rule> of(Setting setting) {
    int number = Integer.parseInt(setting.getKey().getName());
    var grant = setting.getGrant();
    try {
      return Optional.of(of(number, grant));
    } catch (IllegalArgumentException e) {
      return grant.getException() ? Optional.of(forbiddingAll(number)) : Optional.empty();
    }
  }

  private static Rule forbiddingAll(int number) {
    var verbs = EnumSet.allOf(Verb.class);
    return new Rule(number, true, verbs, Set.of(), Set.of(), Set.of(), RecordRange.ALL);
  }

  private static Rule of(int number, Grant grant) {
    var records = RecordRange.of(grant);
    if (!records.isAll() && !grant.getVerbsList().equals(List.of(Verb.UPDATE))) {
      throw new IllegalArgumentException("only updates are about some records of a zone");
    }
    if (!grant.getUnknownFields().asMap().isEmpty()) {
      throw new IllegalArgumentException("a newer version has made conditions unknown here");
    }
    return new Rule(
        number,
        grant.getException(),
        Set.copyOf(grant.getVerbsList()),
        all(grant.getKeysList(), DomainName::parse),
        all(grant.getNetworksList(), Prefix::parse),
        all(grant.getZonesList(), DomainName::parse),
        records);
  }

  static <T> Set<T> all(List<String> texts, Function<String, T> parse) {
    return texts.stream().map(parse).collect(Collectors.toUnmodifiableSet());
  }

  boolean fits(Request request) {
    return isAmong(keys, request.keys())
        && isAmong(zones, request.zones())
        && isAmong(networks, request.networks())
        && isForRecordsOf(request);
  }

  private boolean isForRecordsOf(Request request) {
    return isException ? records.hasSomeOf(request) : records.hasAllOf(request);
  }

  private static <T> boolean isAmong(Set<T> wanted, List<T> asked) {
    return wanted.isEmpty() || asked.stream().anyMatch(wanted::contains);
  }

  /// For people: the one condition that a request does not meet; empty when it meets all, or lacks
  /// more than one.
  Optional<String> onlyObstacle(Request request) {
    var obstacles = new ArrayList<String>();
    if (!isAmong(keys, request.keys())) {
      obstacles.add("is for requests signed with " + list(keys));
    }
    if (!isAmong(networks, request.networks())) {
      obstacles.add("is for requests from " + list(networks));
    }
    if (!isAmong(zones, request.zones())) {
      obstacles.add("is for zone " + list(zones));
    }
    if (!isForRecordsOf(request)) {
      obstacles.add(records.obstacle(request));
    }
    return Optional.of(obstacles)
        .filter(found -> found.size() == 1)
        .map(found -> "grant " + number + " " + found.getFirst());
  }

  static String list(Set<?> conditions) {
    return conditions.stream()
            .map(Object::toString)
            .sorted()
            .limit(LISTED_MAX)
            .collect(Collectors.joining(" or "))
        + (conditions.size() > LISTED_MAX ? " or others" : "");
  }

  /// For people: whom it lets do this, or keeps from it.
  String sentence(Verb verb, Request request) {
    var network = request.networks().stream().filter(networks::contains).findFirst();
    boolean isByKey = !keys.isEmpty() || records.isByKey() && !request.keys().isEmpty();
    String who =
        network.map(Prefix::toString).orElse("anybody")
            + (isByKey ? " with key " + request.keys().getFirst() : "");
    var what = Rights.words(verb) + " " + request.object();
    return isException
        ? "exception " + number + " forbids " + who + " to " + what
        : "grant " + number + " lets " + who + " " + what;
  }
}
