package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.system.ProblemMarkers;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Names the configured external vaults.
final class VaultNames {
  private static final Logger LOG = LoggerFactory.getLogger(VaultNames.class);

  private VaultNames() {}

  /// A vault's name is its location without options, which nodes of earlier releases compare. Only
  /// a later bucket with the same name at another store gains its endpoint.
  static Map<String, VaultPlace> of(Collection<VaultPlace> places) {
    var named = new LinkedHashMap<String, VaultPlace>();
    for (var place : places) {
      var first = named.get(place.toString());
      boolean collides = first != null && !store(first).equals(store(place));
      String name = collides ? place + "?endpoint=" + store(place) : place.toString();
      if (named.putIfAbsent(name, place) != null) {
        LOG.warn(
            ProblemMarkers.UNTIL_RESTART,
            "backup.vaults lists {} twice, and the options of the second entry have no effect; remove one entry",
            name);
      }
    }
    return named;
  }

  /// Omits any user name and password of the endpoint, because names are shown and stored.
  private static String store(VaultPlace place) {
    if (place instanceof VaultPlace.Bucket bucket) {
      return bucket
          .endpoint()
          .map(url ->
              url.toString()
                  .replaceFirst("//[^/]*@", "//")
                  .replaceFirst("/+$", "")
                  .toLowerCase(Locale.ROOT))
          .orElse("https://s3.amazonaws.com");
    }
    return "";
  }
}
