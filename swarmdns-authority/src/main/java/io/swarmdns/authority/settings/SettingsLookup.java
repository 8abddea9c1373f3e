package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// A cached value that is derived from all settings of one kind, for lookups that are needed on
/// every request. [Settings#lookup] computes the value once, and again only after a setting of that
/// kind has changed. Store each lookup in a constant.
///
/// @param compute derives the value from the settings of the kind, which are sorted by name
public record SettingsLookup<T>(Kind kind, Function<List<Setting>, T> compute) {
  /// The cached lookup values of one [Settings] instance.
  static final class Cache {
    private final Map<SettingsLookup<?>, Object> values = new ConcurrentHashMap<>();

    @SuppressWarnings("unchecked") // each value was computed by its own lookup
    <T> T get(SettingsLookup<T> lookup, Settings settings) {
      var known = values.get(lookup);
      return (T)
          (known != null
              ? known
              : values.computeIfAbsent(
                  lookup, _ -> lookup.compute().apply(settings.all(lookup.kind()))));
    }

    /// Returns a new cache without the values that depend on the changed kinds of settings.
    Cache without(Set<Kind> changed) {
      var left = new Cache();
      values.forEach((lookup, value) -> {
        if (!changed.contains(lookup.kind())) {
          left.values.put(lookup, value);
        }
      });
      return left;
    }
  }
}
