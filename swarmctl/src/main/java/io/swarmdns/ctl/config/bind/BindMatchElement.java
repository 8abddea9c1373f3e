package io.swarmdns.ctl.config.bind;

import io.swarmdns.ctl.config.ConfigLocation;
import io.swarmdns.ctl.key.ConfigToken;
import java.util.ArrayList;
import java.util.List;

/// One of a list such as `{ !192.0.2.5; key "transfer"; }`.
///
/// @param words without the `!`; none: a list in the list
record BindMatchElement(
    ConfigLocation place, boolean isNegated, List<ConfigToken> words, List<BindStatement> block) {
  private static final String NOT = "!";

  static BindMatchElement of(BindStatement statement) {
    var words = statement.words();
    if (words.isEmpty() || !words.getFirst().text().startsWith(NOT)) {
      return new BindMatchElement(statement.place(), false, words, statement.block());
    }
    var first = words.getFirst();
    var rest = new ArrayList<>(words.subList(1, words.size()));
    if (first.text().length() > 1) {
      rest.addFirst(new ConfigToken(first.line(), first.text().substring(1), first.isQuoted()));
    }
    return new BindMatchElement(statement.place(), true, rest, statement.block());
  }

  boolean isKey() {
    return words.size() == 2 && words.getFirst().is("key");
  }
}
