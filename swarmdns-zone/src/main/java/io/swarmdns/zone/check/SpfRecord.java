package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The terms of an SPF record that cause DNS lookups (RFC 7208 §4.6.4).
///
/// @param includes the targets of `include` and `redirect`, except those with macros
public record SpfRecord(int lookups, List<DomainName> includes) {
  public static final int LOOKUPS_MAX = 10;

  private static final Pattern VERSION = Pattern.compile("(?i)v=spf1( |$)");
  private static final Pattern TARGET =
      Pattern.compile("[-+?~]?([a-z]+)[:=]((?:[\\w-]{1,63}\\.){1,30}[\\w-]{1,63})\\.?(?:/.*)?");
  private static final Pattern SPACES = Pattern.compile(" +");
  private static final Pattern ALL = Pattern.compile("[-+?~]?all");
  private static final Pattern OWN_NAME = Pattern.compile("[-+?~]?(a|mx)(?:/.*)?");

  /// The types that each kind of term queries.
  private static final Map<String, List<String>> TYPES =
      Map.of(
          "a", List.of("A", "AAAA"),
          "exists", List.of("A"),
          "mx", List.of("MX"),
          "include", List.of("TXT"),
          "redirect", List.of("TXT"),
          "exp", List.of("TXT"));

  public static boolean is(String text) {
    return VERSION.matcher(text).lookingAt();
  }

  public static SpfRecord parse(String text) {
    var terms = effectiveTerms(text);
    return new SpfRecord(
        (int) terms.stream().filter(MailPolicyChecks.LOOKUP_TERM.asMatchPredicate()).count(),
        targets(terms, Set.of("include", "redirect")).toList());
  }

  /// Receivers ignore the mechanisms after `all`, and `redirect` beside it (RFC 7208 §5.1).
  private static List<String> effectiveTerms(String text) {
    if (!is(text)) {
      return List.of();
    }
    var all = List.of(SPACES.split(text.toLowerCase(Locale.ROOT), -1));
    var reached = all.stream().takeWhile(term -> !ALL.matcher(term).matches()).toList();
    if (reached.size() == all.size()) {
      return all;
    }
    return Stream.concat(
            reached.stream().filter(term -> !term.startsWith("redirect=")),
            all.stream().skip(reached.size()).filter(term -> term.startsWith("exp=")))
        .toList();
  }

  /// Returns the names that must exist, except those with macros.
  static Stream<DomainName> requiredTargets(String text) {
    return targets(effectiveTerms(text), Set.of("include", "redirect", "a", "mx"));
  }

  /// Returns the names that receivers look up, but whose absence is no error.
  public static Stream<DomainName> optionalTargets(String text) {
    return targets(effectiveTerms(text), Set.of("exists", "exp"));
  }

  private static Stream<DomainName> targets(List<String> terms, Set<String> kinds) {
    return terms.stream()
        .map(TARGET::matcher)
        .filter(term -> term.matches() && kinds.contains(term.group(1)))
        .map(term -> term.group(2) + ".")
        .filter(name -> name.length() < DomainName.LENGTH_MAX)
        .map(DomainName::parse);
  }

  /// Returns the types that an SPF record looks up at a name. The mechanisms `a` and `mx` without a
  /// domain refer to the record's own name.
  public static Set<String> typesAt(String text, DomainName owner, DomainName target) {
    var types = new TreeSet<String>();
    for (var term : effectiveTerms(text)) {
      var own = OWN_NAME.matcher(term);
      var other = TARGET.matcher(term);
      if (own.matches() && owner.equals(target)) {
        types.addAll(TYPES.getOrDefault(own.group(1), List.of()));
      } else if (other.matches() && target.toString().equals(other.group(2) + ".")) {
        types.addAll(TYPES.getOrDefault(other.group(1), List.of()));
      }
    }
    return types;
  }
}
