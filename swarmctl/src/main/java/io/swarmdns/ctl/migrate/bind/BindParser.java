package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.ctl.syntax.BindLexer;
import io.swarmdns.ctl.syntax.ConfigToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Parses `named.conf` into statements. Each `include` is replaced by the statements of the
/// included files.
final class BindParser {
  private final LegacyConfigFile file;
  private final List<ConfigToken> tokens;
  private int at;

  /// The base directory for relative includes. BIND changes its working directory as soon as it
  /// reads the `directory` option.
  private Path directory;

  private BindParser(LegacyConfigFile file, Path directory) {
    this.file = file;
    this.directory = directory;
    var read = new BindLexer(file.text());
    read.errors().stream()
        .findFirst()
        .ifPresent(error -> {
          throw file.at(error.line()).failure(error.message());
        });
    tokens = read.all();
    tokens.forEach(token -> DecodedText.require(token.text(), file.at(token.line())));
  }

  static List<BindStatement> of(LegacyConfigFile file) {
    var statements = new BindParser(file, file.directory()).all();
    BindSemicolons.check(statements);
    return statements;
  }

  private List<BindStatement> all() {
    var found = statements();
    if (at < tokens.size()) {
      throw currentLocation().failure("unexpected '}' without a matching '{'");
    }
    return found;
  }

  private ConfigLocation currentLocation() {
    return file.at(tokens.isEmpty() ? 1 : tokens.get(Math.min(at, tokens.size() - 1)).line());
  }

  private boolean is(String sign) {
    return at < tokens.size() && tokens.get(at).is(sign);
  }

  /// Parses statements up to the end of the current block or file.
  private List<BindStatement> statements() {
    var found = new ArrayList<BindStatement>();
    while (at < tokens.size() && !is("}")) {
      if (is(";")) {
        at++;
        continue;
      }
      var next = statement();
      if (next.is("include") && next.words().size() == 2 && !next.hasBlock()) {
        found.addAll(included(next));
        continue;
      }
      if (next.is("directory") && next.words().size() == 2) {
        directory = file.directory().resolve(next.word(1));
      }
      found.add(next);
    }
    return found;
  }

  private List<BindStatement> included(BindStatement include) {
    var found = new ArrayList<BindStatement>();
    for (var other : file.included(include.place(), include.word(1), directory)) {
      var reader = new BindParser(other, directory);
      found.addAll(reader.all());
      directory = reader.directory;
    }
    return found;
  }

  private BindStatement statement() {
    var begin = currentLocation();
    var words = new ArrayList<ConfigToken>();
    var blocks = new ArrayList<List<BindStatement>>();
    var blockAt = new ArrayList<Integer>();
    while (!is(";")) {
      if (at >= tokens.size() || is("}")) {
        throw begin.failure("missing ';' after the statement that starts on this line");
      }
      if (is("{")) {
        blocks.add(block());
        blockAt.add(words.size());
      } else {
        words.add(tokens.get(at++));
      }
    }
    at++;
    return new BindStatement(begin, List.copyOf(words), List.copyOf(blocks), List.copyOf(blockAt));
  }

  private List<BindStatement> block() {
    var begin = currentLocation();
    at++;
    var inside = statements();
    if (!is("}")) {
      throw begin.failure("missing '}' for the block that starts on this line");
    }
    at++;
    return inside;
  }
}
