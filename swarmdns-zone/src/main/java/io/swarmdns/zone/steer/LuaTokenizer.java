package io.swarmdns.zone.steer;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits a Lua script into tokens, without white space and comments (Lua 5.4 manual, §3.1). Not
/// thread-safe.
final class LuaTokenizer {
  private static final Pattern SPACE = Pattern.compile("\\s++|--(?!\\[=*+\\[)[^\\r\\n]*+");
  private static final Pattern LONG_COMMENT = Pattern.compile("--\\[(=*+)\\[");
  private static final Pattern TOKEN = Pattern.compile("(?s)\\d[\\w.]*+|\\w++|[=~<>]=|\\.\\.|.");
  private static final int SHOWN_LENGTH_MAX = 40;

  private final String script;
  private final Matcher matcher;
  private int position;

  enum Kind {
    STRING,
    /// A keyword, a name, a number or an operator.
    OTHER,
    END
  }

  /// @param text for a string, its value without quotes and escapes
  record Token(Kind kind, String text) {
    boolean is(String keywordOrOperator) {
      return kind == Kind.OTHER && text.equals(keywordOrOperator);
    }

    boolean matches(Pattern pattern) {
      return kind == Kind.OTHER && pattern.matcher(text).matches();
    }

    @Override
    public String toString() {
      return kind == Kind.END
          ? "the end of the script"
          : "'" + text.substring(0, Math.min(text.length(), SHOWN_LENGTH_MAX)) + "'";
    }
  }

  LuaTokenizer(String script) {
    this.script = script;
    matcher = TOKEN.matcher(script);
  }

  /// @throws IllegalArgumentException if a string or comment is malformed
  Token next() {
    skipSpaceAndComments();
    if (!skip(TOKEN)) {
      return new Token(Kind.END, "");
    }
    var text = matcher.group();
    return text.equals("'") || text.equals("\"")
        ? new Token(Kind.STRING, string(text.charAt(0)))
        : new Token(Kind.OTHER, text);
  }

  private void skipSpaceAndComments() {
    while (true) {
      if (skip(LONG_COMMENT)) {
        var close = "]" + matcher.group(1) + "]";
        int end = script.indexOf(close, position);
        if (end < 0) {
          throw new IllegalArgumentException("a comment is not closed with " + close);
        }
        position = end + close.length();
      } else if (!skip(SPACE)) {
        return;
      }
    }
  }

  private boolean skip(Pattern pattern) {
    boolean isFound = matcher.usePattern(pattern).region(position, script.length()).lookingAt();
    if (isFound) {
      position = matcher.end();
    }
    return isFound;
  }

  private String string(char quote) {
    var value = new StringBuilder();
    for (char next = inString(); next != quote; next = inString()) {
      if (next == '\\') {
        next = inString();
        if ("\\'\"".indexOf(next) < 0) {
          throw new IllegalArgumentException("the escape sequence \\" + next + " is not supported");
        }
      }
      value.append(next);
    }
    return value.toString();
  }

  private char inString() {
    if (position == script.length() || "\r\n".indexOf(script.charAt(position)) >= 0) {
      throw new IllegalArgumentException("a string has no closing quote");
    }
    return script.charAt(position++);
  }
}
