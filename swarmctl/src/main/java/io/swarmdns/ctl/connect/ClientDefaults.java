package io.swarmdns.ctl.connect;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.DecodedText;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Default values for the global options, from environment variables or else from the `key = value`
/// lines of a configuration file. A value may be in quotes. A word that begins with `#` starts a
/// comment.
public final class ClientDefaults {
  /// The configuration keys. Each has a matching environment variable, such as `SWARMCTL_SERVER`
  /// for `server`.
  public enum Key {
    SERVER,
    SOCKET,
    IDENTITY,
    TIMEOUT,
    OUTPUT;

    String inFile() {
      return name().toLowerCase(Locale.ROOT);
    }

    String inEnvironment() {
      return "SWARMCTL_" + name();
    }
  }

  /// A setting's value and its source, such as a file and line number. Error messages cite the
  /// source.
  public record Value(String value, String origin) {}

  private static final String FILE_VARIABLE = "SWARMCTL_CONFIG";
  private static final long BYTES_MAX = 64 * 1024;

  /// Matches a value in quotes, with an optional comment.
  private static final Pattern QUOTED_VALUE = Pattern.compile("([\"'])(.*?)\\1(?:\\h+#.*)?");

  private final Map<String, String> environment;
  private final Map<Key, Value> fromFile;

  private ClientDefaults(Map<String, String> environment, Map<Key, Value> fromFile) {
    this.environment = environment;
    this.fromFile = fromFile;
  }

  /// Reads the file named by `SWARMCTL_CONFIG`. If that variable is unset, reads the optional file
  /// `swarmctl/config` under `XDG_CONFIG_HOME` or `~/.config`.
  ///
  /// @throws CommandFailure if the file is invalid; the message names the file and the line
  public static ClientDefaults read(Map<String, String> environment, Path home) {
    String named = environment.getOrDefault(FILE_VARIABLE, "");
    if (!named.isEmpty()) {
      return new ClientDefaults(environment, read(Path.of(named), true, home));
    }
    String xdg = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path directory = xdg.isEmpty() ? home.resolve(".config") : Path.of(xdg);
    Path file = directory.resolve("swarmctl").resolve("config");
    return new ClientDefaults(environment, read(file, false, home));
  }

  private static Map<Key, Value> read(Path file, boolean required, Path home) {
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw CommandFailure.usage(
            "configuration file " + file + " is larger than the limit of " + BYTES_MAX + " bytes");
      }
      return parse(file, TextFiles.read(file).lines().toList(), home);
    } catch (NoSuchFileException e) {
      if (required) {
        throw CommandFailure.usage(
            "configuration file " + file + ", specified by " + FILE_VARIABLE + ", does not exist");
      }
      return Map.of();
    } catch (IOException e) {
      throw CommandFailure.usage(
          "cannot read configuration file " + file + ": " + ExceptionText.of(e));
    }
  }

  private static Map<Key, Value> parse(Path file, List<String> lines, Path home) {
    var found = new HashMap<Key, Value>();
    for (int i = 0; i < lines.size(); i++) {
      String line = strip(lines.get(i));
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String origin = file + ":" + (i + 1);
      int equals = line.indexOf('=');
      if (equals < 0) {
        throw CommandFailure.usage(origin + ": expected a line of the form key = value");
      }
      Key key = key(strip(line.substring(0, equals)), origin);
      String value = DecodedText.require(value(line.substring(equals + 1)), origin);
      if (value.startsWith("~/")) {
        value = home.resolve(value.substring(2)).toString();
      }
      if (found.put(key, new Value(value, origin)) != null) {
        throw CommandFailure.usage(origin + ": " + key.inFile() + " is set twice");
      }
    }
    return found;
  }

  /// Also removes the no-break spaces of text that was copied from a web page.
  private static String strip(String text) {
    return text.replaceAll("^\\h+|\\h+$", "").strip();
  }

  private static String value(String text) {
    var quoted = QUOTED_VALUE.matcher(strip(text));
    return quoted.matches() ? quoted.group(2) : strip(text.replaceFirst("\\h#.*", ""));
  }

  private static Key key(String name, String origin) {
    for (Key key : Key.values()) {
      if (key.inFile().equalsIgnoreCase(name)) {
        return key;
      }
    }
    throw CommandFailure.usage(
        origin
            + ": unknown key "
            + name
            + "; the valid keys are server, socket, identity, timeout and output");
  }

  public Optional<Value> inEnvironment(Key key) {
    String value = environment.getOrDefault(key.inEnvironment(), "");
    return value.isEmpty() ? Optional.empty() : Optional.of(new Value(value, key.inEnvironment()));
  }

  public Optional<Value> inFile(Key key) {
    return Optional.ofNullable(fromFile.get(key));
  }

  /// Returns the value from the environment, or else from the configuration file.
  public Optional<Value> of(Key key) {
    return inEnvironment(key).or(() -> inFile(key));
  }
}
