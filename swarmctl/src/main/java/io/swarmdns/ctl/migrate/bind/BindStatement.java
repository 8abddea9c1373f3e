package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.syntax.ConfigToken;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// One statement of `named.conf`: the words and nested blocks up to a semicolon.
///
/// @param blockPositions for each block, the number of words that precede it
record BindStatement(
    ConfigLocation place,
    List<ConfigToken> words,
    List<List<BindStatement>> blocks,
    List<Integer> blockPositions) {
  boolean is(String word) {
    return !words.isEmpty() && words.getFirst().is(word);
  }

  /// Returns the first word in lower case.
  String keyword() {
    return word(0).toLowerCase(Locale.ROOT);
  }

  /// Returns whether this is a boolean option that is turned on.
  boolean isEnabled() {
    return Set.of("yes", "true", "1").contains(word(1).toLowerCase(Locale.ROOT));
  }

  /// Returns whether this `view` or `zone` statement is for class IN.
  boolean isForInternetClass() {
    return word(2).isEmpty() || word(2).equalsIgnoreCase("in");
  }

  /// Creates the error for a word that cannot be a part of this statement.
  CommandFailure missingSemicolon(int index) {
    return new ConfigLocation(place.file(), words.get(index).line())
        .failure("missing ';' before '" + word(index) + "'");
  }

  /// Returns the word at this index, or an empty string if the statement has fewer words.
  String word(int index) {
    return index < words.size() ? words.get(index).text() : "";
  }

  boolean hasBlock() {
    return !blocks.isEmpty();
  }

  /// Returns the statements in the first block, or an empty list if there is no block.
  List<BindStatement> block() {
    return blocks.isEmpty() ? List.of() : blocks.getFirst();
  }

  /// Returns the block that follows this keyword, such as the block after `keys` in `inet … allow {
  /// … } keys { … }`.
  Optional<List<BindStatement>> blockAfter(String word) {
    for (int i = 0; i < blocks.size(); i++) {
      int at = blockPositions.get(i);
      if (at > 0 && words.get(at - 1).is(word)) {
        return Optional.of(blocks.get(i));
      }
    }
    return Optional.empty();
  }

  /// Returns the word that follows this keyword, as in `port 53`, or an empty string if the keyword
  /// is absent.
  String wordAfter(String word) {
    for (int i = 0; i + 1 < words.size(); i++) {
      if (words.get(i).is(word)) {
        return word(i + 1);
      }
    }
    return "";
  }

  /// Returns the number that follows this keyword, or 0 if the keyword is absent.
  int numberAfter(String word) {
    var text = wordAfter(word);
    if (!text.isEmpty() && !text.matches("\\d{1,5}")) {
      throw place.failure("'" + text + "' is not a number of at most five digits");
    }
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }
}
