package io.swarmdns.ctl.config;

import io.swarmdns.ctl.key.ParsedTsigKey;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import java.util.List;
import java.util.Locale;

/// A key that the other server shares (TSIG).
public record LegacyTsigKey(ConfigLocation place, NewKey key) {
  /// Adds a key, or says what is wrong with it.
  ///
  /// @param secret in base64
  public static void add(
      List<LegacyTsigKey> keys,
      ImportNotes remarks,
      ConfigLocation place,
      String name,
      String algorithm,
      String secret) {
    if (algorithm.toLowerCase(Locale.ROOT).contains("md5")) {
      remarks.add(
          place,
          "key " + name + " is for hmac-md5, which is broken: make a new one for both sides");
      return;
    }
    try {
      var found = ParsedTsigKey.of(place.line(), name, algorithm, secret);
      keys.add(new LegacyTsigKey(place, found.request()));
    } catch (IllegalArgumentException e) {
      remarks.add(place, "key " + name + " cannot be used: " + e.getMessage());
    }
  }
}
