package io.swarmdns.ctl.typed;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// The text of one element of a view's match list: `NETWORK`, `any`, `key KEY` or `NETWORK key
/// KEY`, optionally after `!`.
public final class MatchText {
  private static final String ANY = "any";
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?<not>!\\s*)?(?<network>(?!key\\b)[^!\\s]+)?(?:(?:\\s+|\\b)key\\s+(?<key>\\S+))?");

  private MatchText() {}

  /// @param source the option or the line of a file, for the error message
  public static ViewMatch parse(String text, String source) {
    try {
      return parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(source + ": " + e.getMessage());
    }
  }

  /// @throws IllegalArgumentException if the text is invalid
  public static ViewMatch parse(String text) {
    var parts = ELEMENT.matcher(text.strip());
    if (!parts.matches() || parts.group("network") == null && parts.group("key") == null) {
      throw new IllegalArgumentException(
          "'%s' is not valid; write NETWORK, any, key KEY or NETWORK key KEY, optionally after !"
              .formatted(text));
    }
    var match = ViewMatch.newBuilder().setNegated(parts.group("not") != null);
    var network = Objects.requireNonNullElse(parts.group("network"), ANY);
    try {
      match.setNetwork(network.equals(ANY) ? "" : Prefix.parse(network).toString());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + network + "' " + e.getMessage(), e);
    }
    return match
        .setKey(parts.group("key") == null ? "" : ZoneOrigins.absolute(parts.group("key")))
        .build();
  }

  public static List<String> format(List<ViewMatch> matches) {
    return matches.stream().map(MatchText::format).toList();
  }

  public static String format(ViewMatch match) {
    var text =
        (match.getNetwork() + (match.getKey().isEmpty() ? "" : " key " + match.getKey())).strip();
    return (match.getNegated() ? "!" : "") + (text.isEmpty() ? ANY : text);
  }
}
