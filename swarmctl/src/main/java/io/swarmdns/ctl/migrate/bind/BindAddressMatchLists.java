package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.syntax.ConfigToken;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Evaluates BIND address match lists such as `{ !192.0.2.5; 192.0.2.0/24; key "transfer"; }`. The
/// first matching element decides.
///
/// Some elements cannot be evaluated during an import; for example, `localhost` depends on the
/// addresses of the BIND host. A list is therefore evaluated in one of two modes: one finds the
/// clients that certainly match, and the other finds the clients that possibly match. A negated
/// element (`!`) is evaluated in the opposite mode.
final class BindAddressMatchLists {
  private static final int DEPTH_MAX = 50;
  private static final Pattern SHORT_NETWORK = Pattern.compile("(\\d+(?:\\.\\d+){0,2})(/\\d+)");

  private final Map<String, BindStatement> named;
  private final ImportNotes remarks;

  // Many zones can refer to the same list.
  private final IdentityHashMap<List<BindStatement>, Requesters> certainResults =
      new IdentityHashMap<>();
  private final IdentityHashMap<List<BindStatement>, Requesters> possibleResults =
      new IdentityHashMap<>();
  private @Nullable BindAddressMatchLists silent;

  private BindAddressMatchLists(Map<String, BindStatement> named, ImportNotes remarks) {
    this.named = named;
    this.remarks = remarks;
  }

  BindAddressMatchLists(List<BindStatement> statements, ImportNotes remarks) {
    this(new TreeMap<>(), remarks);
    statements.stream()
        .filter(statement -> statement.is("acl"))
        .forEach(acl -> named.put(acl.word(1).toLowerCase(Locale.ROOT), acl));
  }

  /// Returns whether the option's address match list certainly matches every client.
  boolean matchesEveryone(BindStatement option) {
    return silent().of(option.block(), false, 0).isAnybody();
  }

  /// Returns an evaluator that adds no notes about elements that it cannot evaluate.
  BindAddressMatchLists silent() {
    if (silent == null) {
      silent = new BindAddressMatchLists(named, new ImportNotes());
    }
    return silent;
  }

  /// Returns the clients that possibly match the option's address match list.
  Requesters possibleMatches(BindStatement option) {
    return of(option.block(), true, 0);
  }

  /// Returns the clients that certainly match the option's address match list.
  Requesters certainMatches(BindStatement option) {
    if (option.words().size() > 1) { // For example: allow-transfer port 853 transport tls { … }
      remarks.add(
          option.place(),
          option.word(0)
              + " is skipped because grants cannot be limited to a port"
              + " or transport: its clients get no access");
      return Requesters.NOBODY;
    }
    return of(option.block(), false, 0);
  }

  private Requesters of(List<BindStatement> list, boolean possibly, int depth) {
    var known = possibly ? possibleResults : certainResults;
    var result = known.get(list);
    if (result != null) {
      return result;
    }
    var rules = new ArrayList<Requesters.Rule>();
    for (var statement : list) {
      var element = MatchElement.of(statement);
      element.requireSemicolon(statement);
      var fitting = of(element, element.denies() != possibly, depth);
      rules.add(element.denies() ? Requesters.Rule.deny(fitting) : Requesters.Rule.allow(fitting));
    }
    var meant =
        Requesters.firstMatch(rules).minus(possibly ? Requesters.NOBODY : revokedLater(list));
    known.put(list, meant);
    return meant;
  }

  /// Returns the networks that a list allows and then repeats in a negated inner list, as in `{
  /// 10/8; !{ 10/8; }; }`. BIND merges both lists into one table, and the later entry can overwrite
  /// the earlier one, although the first match normally decides.
  private Requesters revokedLater(List<BindStatement> list) {
    if (list.stream().map(MatchElement::of).noneMatch(MatchElement::denies)) {
      return Requesters.NOBODY;
    }
    var allowed = new HashSet<AddressSet>();
    var revoked = new ArrayList<AddressSet>();
    for (var statement : list) {
      var element = MatchElement.of(statement);
      if (!element.denies()) {
        networks(element).forEach(allowed::add);
      } else if (innerList(element).isPresent()) {
        for (var network : networks(element).filter(allowed::contains).toList()) {
          revoked.add(network);
          remarks.add(
              element.place(),
              "a negated list repeats a network that is allowed earlier, which BIND may then deny:"
                  + " this ACL element allows no client from "
                  + network);
        }
      }
    }
    return Requesters.from(AddressSet.union(revoked));
  }

  /// Returns the networks that an element names, directly or in inner lists without negation.
  private Stream<AddressSet> networks(MatchElement element) {
    var inner = innerList(element);
    if (inner.isPresent()) {
      return inner.get().stream()
          .map(MatchElement::of)
          .filter(each -> !each.denies())
          .flatMap(this::networks);
    }
    return switch (element.name()) {
      case "any", "none" -> Stream.of("0.0.0.0/0", "::/0").map(AddressSet::network);
      case "key", "localhost", "localnets", "geoip" -> Stream.empty();
      default -> Stream.of(network(element.place(), element.name()));
    };
  }

  /// Returns the elements of a nested list or a named ACL.
  private Optional<List<BindStatement>> innerList(MatchElement element) {
    return element.words().isEmpty()
        ? Optional.of(element.block())
        : Optional.ofNullable(named.get(element.name()))
            .filter(_ -> !element.isKey())
            .map(BindStatement::block);
  }

  private Requesters of(MatchElement element, boolean possibly, int depth) {
    if (depth > DEPTH_MAX) {
      throw element.place().failure("circular reference between acl statements");
    }
    var inner = innerList(element);
    if (inner.isPresent()) {
      return of(inner.get(), possibly, depth + 1);
    }
    if (element.isKey()) {
      return Requesters.withKey(ZoneOrigins.canonical(element.words().get(1).text()));
    }
    var word = element.name();
    return switch (word) {
      case "any", "none" -> Requesters.ANYBODY; // see MatchElement.denies
      case "localhost", "localnets", "geoip" -> unknown(element.place(), word, possibly);
      default -> Requesters.from(network(element.place(), word));
    };
  }

  private Requesters unknown(ConfigLocation place, String word, boolean possibly) {
    remarks.add(
        place,
        word
            + " has no equivalent in SwarmDNS: this ACL element allows no client"
            + (possibly ? ", and neither do the elements after it" : ""));
    return possibly ? Requesters.ANYBODY : Requesters.NOBODY;
  }

  private static AddressSet network(ConfigLocation place, String text) {
    var parts = SHORT_NETWORK.matcher(text);
    try {
      return AddressSet.network(
          parts.matches() ? padAddress(parts.group(1)) + parts.group(2) : text);
    } catch (IllegalArgumentException e) {
      throw place.failure("'" + text + "' is neither a network nor the name of an acl statement");
    }
  }

  /// Pads an abbreviated IPv4 address with zeros, because BIND accepts 10/8 for 10.0.0.0/8.
  private static String padAddress(String address) {
    int numbers = address.split("\\.", -1).length;
    return address + ".0".repeat(4 - numbers);
  }

  /// One element of an address match list such as `{ !192.0.2.5; key "transfer"; }`.
  ///
  /// @param words the element's tokens without the `!`; empty for a nested list
  private record MatchElement(
      ConfigLocation place, boolean isNegated, List<ConfigToken> words, List<BindStatement> block) {
    private static final String NOT = "!";

    static MatchElement of(BindStatement statement) {
      var words = statement.words();
      if (words.isEmpty() || !words.getFirst().text().startsWith(NOT)) {
        return new MatchElement(statement.place(), false, words, statement.block());
      }
      var first = words.getFirst();
      var rest = new ArrayList<>(words.subList(1, words.size()));
      if (first.text().length() > 1) {
        rest.addFirst(new ConfigToken(first.line(), first.text().substring(1), first.isQuoted()));
      }
      return new MatchElement(statement.place(), true, rest, statement.block());
    }

    /// Returns whether a match denies access. BIND reads `none` as `!any`, so the elements after
    /// `none` never match.
    boolean denies() {
      return isNegated != name().equals("none");
    }

    void requireSemicolon(BindStatement statement) {
      if (!words.isEmpty() && words.getFirst().is("geoip")) {
        return;
      }
      if (words.size() + statement.blocks().size() > (isKey() ? 2 : 1)) {
        throw place.failure("missing ';' between the elements of an address match list");
      }
    }

    /// Returns the first word in lower case, or an empty string for a nested list.
    String name() {
      return words.isEmpty() ? "" : words.getFirst().text().toLowerCase(Locale.ROOT);
    }

    boolean isKey() {
      return words.size() == 2 && words.getFirst().is("key");
    }
  }
}
