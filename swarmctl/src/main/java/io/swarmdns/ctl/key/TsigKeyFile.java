package io.swarmdns.ctl.key;

import io.swarmdns.ctl.syntax.ParseError;
import java.util.ArrayList;
import java.util.List;

/// The TSIG keys found in a configuration file.
///
/// @param errors the errors for unusable keys and for malformed text that may be a key
/// @param includes the files that this file includes; they are not read
public record TsigKeyFile(
    List<ParsedTsigKey> keys, List<ParseError> errors, List<String> includes) {
  /// Every error of a key repeats its name.
  private static final int NAME_SHOWN_MAX = 255;

  static ParseError keyError(int line, String name, String why) {
    String shown = name.length() > NAME_SHOWN_MAX ? name.substring(0, NAME_SHOWN_MAX) + "…" : name;
    return new ParseError(line, "key " + (name.isEmpty() ? "without a name" : shown) + ": " + why);
  }

  TsigKeyFile() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  /// Parses a file in the syntax of BIND, Knot DNS or NSD.
  static TsigKeyFile read(String text) {
    var bind = new BindKeyParser(text);
    return bind.hasKeys() ? bind.read() : new KnotNsdKeyParser(text).read();
  }

  /// Adds a key, or records an error if the key is invalid.
  void add(int line, String name, String algorithm, String secret) {
    try {
      if (algorithm.isEmpty() || secret.isEmpty()) {
        var missing = algorithm.isEmpty() ? "algorithm" : "secret";
        throw new IllegalArgumentException("the " + missing + " is missing");
      }
      keys.add(ParsedTsigKey.of(line, name, algorithm, secret));
    } catch (IllegalArgumentException e) {
      errors.add(keyError(line, name, String.valueOf(e.getMessage())));
    }
  }
}
