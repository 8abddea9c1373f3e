package io.swarmdns.authority.state;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// What somebody makes of all settings of a kind, for questions that come with every request. It is
/// made once, and again after one of them has changed: see [Settings#view]. Keep it in a constant.
///
/// @param compute from the settings of the kind, by name
public record SettingsView<T>(Kind kind, Function<List<Setting>, T> compute) {
  /// The views of one [Settings].
  static final class Cache {
    private final Map<SettingsView<?>, Object> values = new ConcurrentHashMap<>();

    @SuppressWarnings("unchecked") // whatever stands under a view was made by it
    <T> T get(SettingsView<T> view, Settings settings) {
      var known = values.get(view);
      return (T)
          (known != null
              ? known
              : values.computeIfAbsent(view, _ -> view.compute().apply(settings.all(view.kind()))));
    }

    /// Those that count still after settings of these kinds have changed.
    Cache without(Set<Kind> changed) {
      var left = new Cache();
      values.forEach((view, value) -> {
        if (!changed.contains(view.kind())) {
          left.values.put(view, value);
        }
      });
      return left;
    }
  }
}
