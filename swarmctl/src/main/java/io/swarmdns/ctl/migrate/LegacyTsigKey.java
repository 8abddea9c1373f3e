package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.key.ParsedTsigKey;
import io.swarmdns.proto.PutKeysRequest.NewKey;
import java.util.List;
import java.util.Locale;

/// A TSIG key from the configuration of the server that is being migrated.
public record LegacyTsigKey(ConfigLocation place, NewKey key) {
  /// Adds a key to `keys`. If the key is unusable, adds a note with the reason to `remarks`
  /// instead.
  ///
  /// @param secret the secret in base64
  public static void add(
      List<LegacyTsigKey> keys,
      ImportNotes remarks,
      ConfigLocation place,
      String name,
      String algorithm,
      String secret) {

    try {
      var found = ParsedTsigKey.of(place.line(), name, algorithm, secret);
      keys.add(new LegacyTsigKey(place, found.request()));
    } catch (IllegalArgumentException e) {
      remarks.add(place, "TSIG key " + name + " is skipped: " + e.getMessage());
    }
  }

  public String name() {
    return key.getName().toLowerCase(Locale.ROOT);
  }

  public boolean isHmacMd5() {
    return key.getAlgorithm().toLowerCase(Locale.ROOT).contains("md5");
  }
}
