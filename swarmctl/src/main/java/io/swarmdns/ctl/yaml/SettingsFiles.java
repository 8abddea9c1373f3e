package io.swarmdns.ctl.yaml;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Declarations;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.system.text.YamlParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The declarations of several settings files.
public final class SettingsFiles {
  /// Leaves room for the rest of a request of 4 MiB.
  public static final int REQUEST_BYTES_MAX = 4_000_000;

  private final Declarations.Builder all = Declarations.newBuilder();
  private final Map<String, List<String>> positions = new TreeMap<>();

  /// @throws CommandFailure with the first error of each invalid file
  public SettingsFiles(List<Path> files) throws IOException {
    var failures = new ArrayList<CommandFailure>();
    for (var file : files) {
      try {
        add(file);
      } catch (CommandFailure e) {
        failures.add(e);
      }
    }
    CommandFailure.throwIfAny(failures);
  }

  /// Whether a YAML or JSON file has the version of a settings file.
  public static boolean isMarked(Path file) throws IOException {
    return (hasYamlName(file) || hasJsonName(file)) && outline(file) == YamlOutline.SETTINGS;
  }

  /// Returns advice if a YAML file without the version line appears to contain settings.
  public static Optional<String> missingVersion(Path file) throws IOException {
    boolean isTypical =
        (hasYamlName(file) || hasJsonName(file))
            && outline(file) == YamlOutline.SETTINGS_WITHOUT_VERSION;
    // Many JSON files have such keys, for example the output of swarmctl.
    return isTypical && (hasYamlName(file) || isValid(file))
        ? Optional.of(
            "%s looks like a settings file, but lacks the line 'version: %s'"
                .formatted(file, YamlWriter.VERSION))
        : Optional.empty();
  }

  private static boolean isValid(Path file) throws IOException {
    try {
      return new SettingsFiles(List.of(file)).all.build().getSerializedSize() > 0;
    } catch (CommandFailure _) {
      return false;
    }
  }

  /// Whether a YAML or JSON file cannot be read, so that it is unknown whether it contains
  /// settings.
  public static boolean isUnreadable(Path file) {
    return (hasYamlName(file) || hasJsonName(file))
        && !Files.isDirectory(file)
        && !isReadableFile(file);
  }

  private static boolean hasYamlName(Path file) {
    var name = file.toString().toLowerCase(Locale.ROOT);
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static boolean isReadableFile(Path file) {
    return Files.isRegularFile(file) && Files.isReadable(file);
  }

  private static boolean hasJsonName(Path file) {
    return file.toString().toLowerCase(Locale.ROOT).endsWith(".json");
  }

  private static YamlOutline outline(Path file) throws IOException {
    if (!isReadableFile(file)) {
      return YamlOutline.OTHER;
    }
    try (var in = Files.newInputStream(file)) {
      // Without zero bytes, a file in unmarked UTF-16 is recognized, and later refused with the
      // reason.
      var text = TextFiles.decode(in.readNBytes(YamlParser.BYTES_MAX)).replace("\0", "");
      return YamlOutline.of(withoutJsonTabs(file, text));
    }
  }

  /// In JSON, a tab can only be white space (RFC 8259 §7), where the YAML parser rejects it.
  private static String withoutJsonTabs(Path file, String text) {
    return hasJsonName(file) ? text.replace('\t', ' ') : text;
  }

  private void add(Path file) throws IOException {
    if (Files.size(file) > YamlParser.BYTES_MAX) {
      throw CommandFailure.refused(file + ": the file is larger than the limit of 8 MiB");
    }
    var reader = new YamlReader(file.toString());
    all.mergeFrom(
        reader
            .read(withoutJsonTabs(file, YamlReader.text(file)), Declarations.newBuilder())
            .build());
    reader
        .positions()
        .forEach((name, places) -> {
          var earlier = positions.computeIfAbsent(name, _ -> new ArrayList<>());
          // The order of the views must not depend on file names.
          boolean isSingle =
              name.equals("views")
                  || !Declarations.getDescriptor().findFieldByName(name).isRepeated();
          if (isSingle && !earlier.isEmpty() && !places.isEmpty()) {
            throw CommandFailure.refused(
                "%s: only one file can have '%s', but see %s"
                    .formatted(places.getFirst(), name.replace('_', '-'), earlier.getFirst()));
          }
          earlier.addAll(places);
        });
  }

  public Declarations.Builder declarations() {
    return all;
  }

  /// The names of the fields that the files have, even as empty lists.
  public Set<String> lists() {
    return positions.keySet();
  }

  /// Returns a message with the file and line of a declaration.
  public String at(String list, int index, String message) {
    var places = positions.getOrDefault(list, List.of());
    return index < places.size() ? places.get(index) + ": " + message : message;
  }
}
