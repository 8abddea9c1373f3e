package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The value of every key: from the environment, else from the file, else the default.
final class ConfigValues {
  private final Path base;
  private final Map<ConfigKey<?>, Object> values = new HashMap<>();
  private final Map<ConfigKey<?>, String> locations = new HashMap<>();
  private final Set<ConfigKey<?>> defaulted = new HashSet<>();

  /// @param base the directory at which relative paths start
  ConfigValues(Path base) {
    this.base = base;
  }

  /// @param place where it was set, for messages
  <T> void put(ConfigKey<T> key, T value, String place) {
    values.put(key, value);
    locations.put(key, place);
  }

  /// Notes that nobody has set the key: its value is the default.
  void markDefault(ConfigKey<?> key) {
    defaulted.add(key);
  }

  /// Where the value comes from.
  String location(ConfigKey<?> key) {
    return locations.getOrDefault(key, key.path());
  }

  boolean has(ConfigKey<?> key) {
    return values.containsKey(key);
  }

  /// The value that was put.
  @SuppressWarnings("unchecked") // put() is the only way in
  <T> T get(ConfigKey<T> key) {
    Object value = values.get(key);
    if (value == null) {
      throw new IllegalStateException("no value for " + key.path());
    }
    return (T) value;
  }

  /// The directory at which relative paths start.
  Path base() {
    return base;
  }

  /// The path, made absolute.
  Path path(ConfigKey<Path> key) {
    return base.resolve(get(key)).normalize();
  }

  /// The same, with another default for a node that is installed.
  Path path(ConfigKey<Path> key, Function<SystemPaths, Path> installed) {
    return defaulted.contains(key)
        ? SystemPaths.of(base).map(installed).orElseGet(() -> path(key))
        : path(key);
  }

  List<Path> paths(ConfigKey<List<Path>> key) {
    return get(key).stream().map(path -> base.resolve(path).normalize()).toList();
  }

  Optional<Path> optionalPath(ConfigKey<Optional<Path>> key) {
    return get(key).map(path -> base.resolve(path).normalize());
  }
}
