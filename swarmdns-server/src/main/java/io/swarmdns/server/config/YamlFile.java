package io.swarmdns.server.config;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.InvalidTextException;
import io.swarmdns.system.TextFileDecoder;
import io.swarmdns.system.TextFileDecoder.Comments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/// Parses a YAML file into a tree of YAML nodes with line and column numbers.
///
/// Only scalars, mappings and sequences are accepted. Aliases, anchors and tags are rejected, so a
/// file cannot expand in memory, contain cycles or name a Java class. The size and nesting depth
/// are checked before the tree is built.
public final class YamlFile {
  /// The maximum size of a configuration file, in bytes.
  static final int SIZE_MAX = 256 * 1024;

  /// The maximum nesting depth of YAML collections. For example, the list `listen.addresses` has
  /// depth 3: the file, the section and the list.
  static final int DEPTH_MAX = 8;

  private static final String QUOTING =
      "indent with spaces, and put \"quotes\" around values that begin with a special character";

  private final String label;

  private YamlFile(String label) {
    this.label = label;
  }

  /// Parses a file and returns the root node; empty if the file contains only comments.
  public static Optional<Node> read(Path file) throws ConfigurationException {
    return parse(file.toString(), text(file));
  }

  /// Parses `text` and returns the root node. Error messages use `label` as the file name.
  static Optional<Node> parse(String label, String text) throws ConfigurationException {
    return new YamlFile(label).parse(text);
  }

  private Optional<Node> parse(String text) throws ConfigurationException {
    var settings =
        LoadSettings.builder()
            .setLabel(label)
            .setUseMarks(true)
            .setCodePointLimit(SIZE_MAX)
            .build();
    try {
      checkEvents(new Parse(settings).parseString(text));
      return new Compose(settings).composeString(text);
    } catch (MarkedYamlEngineException e) {
      Optional<Mark> mark = e.getProblemMark().or(e::getContextMark);
      throw problem(mark, "invalid YAML: " + e.getProblem(), QUOTING);
    } catch (YamlEngineException e) {
      throw problem(Optional.empty(), "invalid YAML: " + e.getMessage(), "");
    }
  }

  /// Rejects aliases, anchors, tags and excessive nesting. The check runs on parser events because
  /// the parser is iterative, whereas building the tree is recursive and could overflow the stack.
  private void checkEvents(Iterable<Event> events) throws ConfigurationException {
    int depth = 0;
    for (Event event : events) {
      if (event instanceof AliasEvent
          || (event instanceof NodeEvent node && node.getAnchor().isPresent())) {
        throw problem(
            event.getStartMark(),
            "YAML anchors and aliases are not supported",
            "write out the value in full");
      }
      if (tagged(event)) {
        throw problem(event.getStartMark(), "YAML tags are not supported", "remove the !tag");
      }
      if (event instanceof CollectionStartEvent && ++depth > DEPTH_MAX) {
        throw problem(
            event.getStartMark(), "the YAML is nested more than " + DEPTH_MAX + " levels deep", "");
      }
      if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
  }

  private static boolean tagged(Event event) {
    return (event instanceof ScalarEvent scalar && scalar.getTag().isPresent())
        || (event instanceof CollectionStartEvent collection && collection.getTag().isPresent());
  }

  private ConfigurationException problem(Optional<Mark> mark, String message, String advice) {
    String place = label + mark.map(YamlFile::lineAndColumn).orElse("");
    return new ConfigurationException(List.of(new ConfigProblem(place, message, advice)));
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
      return TextFileDecoder.decode(bytes, file.toString(), Comments.HASH);
    } catch (NoSuchFileException e) {
      throw unreadable(
          file, "the configuration file does not exist", "specify another file with --config");
    } catch (InvalidTextException e) {
      throw new ConfigurationException(List.of(new ConfigProblem(e.location(), e.reason(), "")));
    } catch (IOException e) {
      throw unreadable(file, "cannot read the configuration file: " + ExceptionText.of(e), "");
    }
  }

  private static ConfigurationException unreadable(Path file, String message, String advice) {
    return new ConfigurationException(List.of(new ConfigProblem(file.toString(), message, advice)));
  }
}
