package io.swarmdns.bench;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// A parsed line of `key=value` pairs, the format in which the benchmarks' helper programs print
/// their results.
///
/// @param line the original line, for error messages
public record KeyValues(String line, Map<String, String> values) {
  public KeyValues {
    values = Map.copyOf(values);
  }

  public static KeyValues parse(String line) throws IOException {
    Map<String, String> values = new HashMap<>();
    for (String pair : line.strip().split(" ", -1)) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw new IOException("expected key=value pairs, but got: " + line);
      }
      values.put(pair.substring(0, equals), pair.substring(equals + 1));
    }
    return new KeyValues(line, values);
  }

  public long number(String key) throws IOException {
    return Long.parseLong(text(key));
  }

  public double decimal(String key) throws IOException {
    return Double.parseDouble(text(key));
  }

  private String text(String key) throws IOException {
    String value = values.get(key);
    if (value == null) {
      throw new IOException("no " + key + " in: " + line);
    }
    return value;
  }
}
