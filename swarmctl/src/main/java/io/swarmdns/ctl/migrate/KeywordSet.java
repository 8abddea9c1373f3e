package io.swarmdns.ctl.migrate;

import java.util.regex.Pattern;

/// A set of configuration keywords, such as the settings that are known to be harmless.
public final class KeywordSet {
  private final Pattern pattern;

  /// @param keywords keywords separated by white space; `*` matches any characters
  public KeywordSet(String keywords) {
    pattern = Pattern.compile(keywords.strip().replaceAll("\\s+", "|").replace("*", ".*"));
  }

  public boolean contains(String keyword) {
    return pattern.matcher(keyword).matches();
  }
}
