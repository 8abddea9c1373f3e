package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.syntax.ConfigToken;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Detects a missing semicolon between two statements. [BindParser] reads them as one statement, so
/// the second one, which may restrict access, would be lost.
final class BindSemicolons {
  /// The statements that contain options.
  private static final Set<String> CONTAINERS =
      Set.of("options", "view", "zone", "key", "server", "tls", "template");

  /// The keywords that also introduce an argument of another statement.
  private static final Set<String> ARGUMENT_NAMES = Set.of("port", "tls", "http", "dscp");

  /// The unsupported statements that are recognized among the arguments of another statement.
  private static final Set<String> UNSUPPORTED =
      Set.of("include", "response-policy", "dns64", "plugin", "dlz", "dyndb", "database");

  private BindSemicolons() {}

  /// @throws io.swarmdns.ctl.outcome.CommandFailure if a semicolon is missing
  static void check(List<BindStatement> statements) {
    for (var statement : statements) {
      check(statement, BindKeywords.isKnown(statement.keyword()) || statement.is("include"));
      if (CONTAINERS.contains(statement.keyword())) {
        check(statement.block());
      }
    }
  }

  private static void check(BindStatement statement, boolean isKnown) {
    var words = statement.words();
    boolean continues = BindKeywords.ARGUMENTS_AFTER_BLOCK.contains(statement.keyword());
    if (!continues
        && statement.hasBlock()
        && statement.blockPositions().getFirst() < words.size()) {
      throw statement.missingSemicolon(statement.blockPositions().getFirst());
    }
    boolean hasOneArgument =
        isKnown && !continues && !BindKeywords.SEVERAL_ARGUMENTS.contains(statement.keyword());
    for (int i = continues ? 1 : 2; i < words.size(); i++) {
      if (hasOneArgument || (isKeyword(words.get(i)) && !isArgumentName(words.get(i - 1)))) {
        throw statement.missingSemicolon(i);
      }
    }
  }

  private static boolean isKeyword(ConfigToken token) {
    var word = token.text().toLowerCase(Locale.ROOT);
    return !token.isQuoted()
        && !isArgumentName(token)
        && (BindKeywords.isKnown(word) || UNSUPPORTED.contains(word));
  }

  private static boolean isArgumentName(ConfigToken token) {
    return ARGUMENT_NAMES.stream().anyMatch(token::is);
  }
}
