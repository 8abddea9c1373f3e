package io.swarmdns.server.config;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.system.text.YamlParser;
import io.swarmdns.system.text.YamlParser.Aliases;
import io.swarmdns.system.text.YamlParser.InvalidYamlException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/// Reads a configuration file with [YamlParser]. Aliases are rejected, because [ConfigurationText]
/// must be able to change each value separately.
public final class YamlFile {
  /// The maximum size of a configuration file, in bytes.
  static final int SIZE_MAX = 256 * 1024;

  private YamlFile() {}

  /// Parses a file and returns the root node; empty if the file contains only comments.
  public static Optional<Node> read(Path file) throws ConfigurationException {
    return parse(file.toString(), text(file));
  }

  /// Parses `text` and returns the root node. Error messages use `label` as the file name.
  static Optional<Node> parse(String label, String text) throws ConfigurationException {
    try {
      return YamlParser.parse(text, Aliases.REJECTED);
    } catch (InvalidYamlException e) {
      String place = label + e.mark().map(YamlFile::lineAndColumn).orElse("");
      throw new ConfigurationException(
          List.of(new ConfigProblem(place, String.valueOf(e.getMessage()), "")));
    }
  }

  /// Returns `:line:column`, both numbered from 1.
  public static String lineAndColumn(Mark mark) {
    return ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
  }

  static String text(Path file) throws ConfigurationException {
    try (var in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(SIZE_MAX + 1);
      if (bytes.length > SIZE_MAX) {
        throw unreadable(
            file,
            "the configuration file is larger than " + SIZE_MAX + " bytes",
            "check that this is the right file");
      }
      return TextFiles.read(new ByteArrayInputStream(bytes), file.toString());
    } catch (NoSuchFileException e) {
      throw unreadable(
          file, "the configuration file does not exist", "specify another file with --config");
    } catch (IOException e) {
      throw unreadable(file, "cannot read the configuration file: " + ExceptionText.of(e), "");
    }
  }

  private static ConfigurationException unreadable(Path file, String message, String advice) {
    return new ConfigurationException(List.of(new ConfigProblem(file.toString(), message, advice)));
  }
}
