package io.swarmdns.testkit.junit;

import java.util.Locale;
import java.util.regex.Pattern;

/// Asserts the code of a problem. `ProblemTableTest` requires such an assertion for every kind.
public final class RaisedProblems {
  private RaisedProblems() {}

  /// @param reported a node's warnings, protobuf messages, or the JSON output of `swarmctl`
  public static void assertRaised(String code, Object reported) {
    if (!isRaised(code, reported)) {
      throw new AssertionError("the problem " + code + " is not in: " + reported);
    }
  }

  public static boolean isRaised(String code, Object reported) {
    var constant = code.toUpperCase(Locale.ROOT).replace('-', '_');
    return Pattern.compile("code['\"]?: *['\"]" + code + "['\"]|kind=Optional\\[" + constant + "]")
        .matcher(reported.toString())
        .find();
  }
}
